# Alert rules for the metrics of `telha serve`; see docs/guides/monitoring.md.
#
# The servers of a queue share the labels job="telha" and `queue`. Each reports the whole queue, so the rules take
# the maximum or minimum over the servers, never the sum. The commands need TELHA_QUEUE_PATH or TELHA_SERVER.
groups:
  - name: telha-jobs
    rules:
      - alert: TelhaJobsDied
        expr: min by (job, queue, kind) (min_over_time(telha_queue_last_death_age_seconds[2m])) < 15 * 60
        labels:
          severity: warning
        annotations:
          summary: A job of kind {{ $labels.kind }} in queue {{ $labels.queue }} has died recently.
          remedy: >-
            Read the errors with `telha jobs list --state dead --since 1h`. Fix the cause, then run
            `telha jobs retry ID`.

      - alert: TelhaQueueSlow
        expr: max by (job, queue) (telha_queue_oldest_ready_seconds) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A ready job in queue {{ $labels.queue }} has waited for {{ $value | humanizeDuration }}.
          remedy: Find the kind with `telha stats --by-kind`, then add workers for it or raise their concurrency.

      - alert: TelhaKindWithoutWorker
        expr: max by (job, queue, kind) (telha_queue_unserved) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Jobs of kind {{ $labels.kind }} in queue {{ $labels.queue }} are waiting, and no worker leases them.
          remedy: Run `telha workers` to see the scope, then start a worker that has this task.

      - alert: TelhaBacklogFull
        # A backlog at its bound has room for a moment whenever a job starts.
        expr: max by (job, queue, limit) (max_over_time(telha_queue_limit_full_backlogs[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The limit {{ $labels.limit }} in queue {{ $labels.queue }} rejects new jobs.
          remedy: Find the full keys with `telha limits list`, then add workers or raise the limit's backlog.

      - alert: TelhaScheduleStopped
        expr: max by (job, queue) (telha_queue_stopped_schedules) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A stored schedule in queue {{ $labels.queue }} has stopped, because its job was cancelled or died.
          remedy: >-
            Find it with `telha doctor`, then run `telha schedules resume NAME --scope SCOPE`, or remove it.

      - alert: TelhaScheduleOverdue
        expr: max by (job, queue) (telha_queue_schedule_overdue_seconds) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A stored schedule in queue {{ $labels.queue }} is overdue by {{ $value | humanizeDuration }}.
          remedy: >-
            Find it with `telha doctor`. `telha schedules list` shows whether it lacks a worker, or why its tick fails.

  - name: telha-storage
    rules:
      - alert: TelhaBackupOld
        # The age is +Inf until the first snapshot. A queue on PostgreSQL has no such series.
        expr: min by (job, queue) (telha_queue_last_snapshot_age_seconds) > 26 * 3600
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: Queue {{ $labels.queue }} has had no snapshot for over a day.
          remedy: >-
            Take one with `telha snapshot NAME`. Then repair the regular backup; with systemd, read the journal of
            telha-backup.service.

      - alert: TelhaStorageFailed
        # A failed store reopens repeatedly, and can look healthy until its next write.
        expr: max by (job, queue) (max_over_time(telha_queue_storage_failed[1m])) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The storage of queue {{ $labels.queue }} rejects writes or is unreachable.
          remedy: >-
            Run `telha doctor` and read the server's log. Free disk space, or restore the disk or PostgreSQL; the queue
            then resumes by itself.

      - alert: TelhaDiskLow
        expr: |
          min by (job, queue) (
            telha_queue_disk_free_bytes / telha_queue_disk_total_bytes < 0.1 and telha_queue_disk_free_bytes < 100e9
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The disk of queue {{ $labels.queue }} has {{ $value | humanizePercentage }} free.
          remedy: >-
            Enlarge the disk, or delete old finished jobs with `telha config set purge_after_secs=7d`. Purging needs
            free space too, so act before the disk is full.

      - alert: TelhaDiskFilling
        # Compaction makes short trends meaningless, so this needs an hour of history. It yields to TelhaDiskLow.
        expr: |
          min by (job, queue) (
            predict_linear(telha_queue_disk_free_bytes[6h], 24 * 3600) < 0 and telha_queue_disk_free_bytes offset 1h
          ) unless on (job, queue) ALERTS{alertname="TelhaDiskLow", alertstate="firing"}
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: At its current rate, the disk of queue {{ $labels.queue }} fills within a day.
          remedy: >-
            Run `telha doctor` to check retention. Enlarge the disk, or delete old finished jobs with
            `telha config set purge_after_secs=7d`.

  - name: telha-servers
    rules:
      - alert: TelhaServerDown
        expr: up{job="telha"} == 0 and on (job, queue) up{job="telha"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} of queue {{ $labels.queue }} cannot be scraped; another one can.
          remedy: >-
            Read the error on Prometheus's targets page. Restart `telha serve` there or, after a 401, replace the token
            with `telha token create NAME --all-scopes`.

      - alert: TelhaAllServersDown
        # Service discovery removes the targets of stopped servers, so `up == 0` would miss them.
        expr: |
          (group by (job, queue) (last_over_time(up{job="telha"}[1d])) unless on (job, queue) up{job="telha"} == 1)
          or absent_over_time(up{job="telha"}[1d])
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No server of queue {{ $labels.queue }} can be scraped, so its other alerts cannot fire.
          remedy: >-
            Read the error on Prometheus's targets page. Restart `telha serve` or, after a 401, replace the token with
            `telha token create NAME --all-scopes`.
