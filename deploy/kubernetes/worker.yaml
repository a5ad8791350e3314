apiVersion: apps/v1
kind: Deployment
metadata:
  name: telha-worker
spec:
  # No replicas: applying this file would override the autoscaler's count.
  selector:
    matchLabels: {app: telha-worker}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  template:
    metadata:
      labels: {app: telha-worker}
    spec:
      terminationGracePeriodSeconds: 60 # the supervisor kills a process 15 s after --grace-secs
      automountServiceAccountToken: false
      enableServiceLinks: false # a Service named telha-* would add TELHA_* variables
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: worker
          image: ${IMAGE}
          args:
            - worker
            - --processes=2
            - --concurrency=16
            - --grace-secs=30
            - --lease-ttl-secs=60 # for a lost pod or node; keep it well above the time of a database failover
            - --max-memory=512MiB # for each process; recycling starts well before the container's limit
            - --health=0.0.0.0:9400
            - --health-public
            - --log-format=json
            - tasks # your module
          ports:
            - {name: health, containerPort: 9400}
          env:
            - {name: HOME, value: /var/lib/telha}
            - name: TELHA_SERVER
              valueFrom:
                secretKeyRef: {name: telha-database, key: url}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # Each process that uses a model loads its own copy. Add its size to --max-memory, or the process is
          # recycled repeatedly. Also add it here, once for each such process.
          resources:
            requests: {cpu: "1", memory: 1536Mi}
            limits: {memory: 1536Mi}
          startupProbe: # five minutes to import the module and reach the database
            httpGet: {path: /healthz, port: health}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, port: health}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            timeoutSeconds: 5
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: home, mountPath: /var/lib/telha}
      volumes:
        - {name: tmp, emptyDir: {}} # keeps the workers' lock files when the container restarts
        - {name: home, emptyDir: {}} # for caches, such as downloaded models; it is lost with the pod
