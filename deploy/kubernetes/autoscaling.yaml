# Needs KEDA, and a Prometheus that scrapes the servers.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: telha-worker
spec:
  scaleTargetRef:
    name: telha-worker
  minReplicaCount: 1 # only a running worker enqueues periodic tasks
  maxReplicaCount: 3 # with pool_size=2 in the URL, each pod can open 10 database connections, and a rollout doubles that
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        # Every server reports the whole queue, hence max. The last line gives 0 for a queue without jobs.
        query: |
          sum(max by (kind) (telha_queue_ready_jobs{queue="main"}))
            + sum(max by (kind) (telha_queue_jobs{queue="main", state="leased"}))
          or 0 * max(telha_queue_workers{queue="main"})
        threshold: "32" # jobs per pod: --processes times --concurrency
        ignoreNullValues: "false" # without metrics, keep the current size
