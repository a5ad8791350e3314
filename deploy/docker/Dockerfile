# An image with telha-queue, the bundled RocksDB and your application. From the top of the clone:
#   docker build -f deploy/docker/Dockerfile --build-context app=/path/to/your/app -t shop:1 .
# Run a worker with a volume for its lock files, so that the next container reclaims its jobs after a crash:
#   docker run --stop-timeout 60 -v telha:/var/lib/telha -e TELHA_WORKER_LOCK_DIR=/var/lib/telha \
#       shop:1 worker --lease-ttl-secs 60 tasks
ARG BASE=python:3.13-slim-bookworm

# Replaced by --build-context. Without it, the image has only the `telha` command.
FROM scratch AS app

# The slow stage. It is cached until the base image or one of these files changes.
FROM ${BASE} AS rocksdb
WORKDIR /src
COPY scripts/common.sh scripts/system-packages.sh scripts/build-rocksdb.sh scripts/rocksdb.cmake scripts/
RUN scripts/system-packages.sh bundled && scripts/build-rocksdb.sh

FROM rocksdb AS build
ARG EXTRAS=cli,metrics,postgres,server,typed,worker
COPY pyproject.toml setup.py _telha_kombu.py README.md LICENSE ./
COPY ext ext
COPY telha_queue telha_queue
RUN python -m venv /opt/telha && TELHA_ROCKSDB=bundled /opt/telha/bin/pip install --no-cache-dir ".[${EXTRAS}]"
# The brackets make the file optional.
COPY --from=app requirements.tx[t] /app/
RUN if [ -f /app/requirements.txt ]; then /opt/telha/bin/pip install --no-cache-dir -r /app/requirements.txt; fi

FROM ${BASE}
RUN apt-get update \
    && apt-get install --yes --no-install-recommends libgcc-s1 liblz4-1 libstdc++6 libzstd1 tini \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --user-group --home-dir /var/lib/telha telha \
    && install -d -o telha -g telha -m 0700 /var/lib/telha
COPY --from=build /opt/telha /opt/telha
ENV PATH=/opt/telha/bin:$PATH PYTHONUNBUFFERED=1
RUN python -c "import telha_queue; assert telha_queue.build_info()['rocksdb_mode'] == 'bundled'"
COPY --from=app . /app
WORKDIR /app
# Numeric, so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
# tini forwards signals, also during startup, and reaps orphans such as a background owner.
ENTRYPOINT ["tini", "--", "telha"]
CMD ["--help"]
