# Prometheus alert rules. Targets need the labels job="return-safeguard" and component=<service>, as in prometheus.yml.
# docs/operations/monitoring.md says what to do about each alert.
groups:
  - name: return-safeguard
    rules:
      - alert: SafeguardServiceDown
        # A service without pods has no target, and so no `up` at all.
        expr: |
          max by (job, component) (up{job="return-safeguard"}) == 0
          or absent(up{job="return-safeguard", component="gateway"})
          or absent(up{job="return-safeguard", component="intake"})
          or absent(up{job="return-safeguard", component="country-risk"})
          or absent(up{job="return-safeguard", component="reintegration-partner"})
          or absent(up{job="return-safeguard", component="notification"})
          or absent(up{job="return-safeguard", component="issuer"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: No replica of {{ $labels.component }} responds.

      - alert: SafeguardReplicaDown
        expr: up{job="return-safeguard"} == 0 and on (component) up{job="return-safeguard"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Replica {{ $labels.instance }} of {{ $labels.component }} does not respond.

      - alert: SafeguardRestarting
        expr: max by (component) (changes(process_start_time_seconds{job="return-safeguard"}[30m])) >= 3
        labels: { severity: warning }
        annotations:
          summary: A replica of {{ $labels.component }} has restarted at least three times in 30 minutes.

      - alert: SafeguardDependencyDown
        expr: min by (component, check) (readiness_check_up{job="return-safeguard"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.check }} check of {{ $labels.component }} fails.

      - alert: SafeguardOutboxStuck
        expr: max by (component) (messaging_outbox_age_seconds{job="return-safeguard"}) > 60
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Messages from {{ $labels.component }} are not reaching the broker. They may include danger reports.

      - alert: SafeguardDeadLetters
        expr: max by (component) (messaging_dead_letters{job="return-safeguard"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Dead letters in {{ $labels.component }} need an operator ({{ $value }}).

      - alert: SafeguardMessagesPaused
        expr: sum by (component) (increase(messaging_paused_total{job="return-safeguard"}[5m])) > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: Message handling in {{ $labels.component }} keeps pausing.

      - alert: SafeguardScheduledWorkFailing
        # `for` is longer than the range, so that a single failure raises nothing.
        expr: sum by (component, task) (increase(due_work_failures_total{job="return-safeguard"}[15m])) > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: The task "{{ $labels.task }}" of {{ $labels.component }} keeps failing.

      - alert: SafeguardRequestsFailing
        # Probes and scrapes are left out: on a quiet day they would hide every failure.
        expr: |
          sum by (component) (rate(http_request_duration_seconds_count{job="return-safeguard", route!~"/health/.*|/metrics", status=~"5.."}[5m]))
          / sum by (component) (rate(http_request_duration_seconds_count{job="return-safeguard", route!~"/health/.*|/metrics"}[5m]))
          > 0.05
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than 5% of requests to {{ $labels.component }} end in a server error.

      - alert: SafeguardLogLinesLost
        expr: sum by (component) (increase(log_lines_lost_total{job="return-safeguard"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: The log of {{ $labels.component }} cannot be written. The disk may be full.

      - alert: SafeguardAlertsOverdue
        expr: max(notification_alerts_overdue{job="return-safeguard", severity=~"high|critical"}) > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: Nobody has acknowledged a high or critical alert that is overdue or escalated.

      - alert: SafeguardMailUndelivered
        # Webhooks belong to other organisations, which receive their own alert (AL-28).
        expr: max by (channel) (notification_undelivered_age_seconds{job="return-safeguard", channel!="webhook"}) > 900
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A message on the {{ $labels.channel }} channel has waited for over 15 minutes.

      - alert: SafeguardMailAbandoned
        expr: sum by (channel) (increase(notification_abandoned_total{job="return-safeguard", channel!="webhook"}[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: A message on the {{ $labels.channel }} channel was given up.

      - alert: SafeguardFeedStale
        expr: |
          max by (source) (country_feed_age_seconds{job="return-safeguard"})
          > 3 * max by (source) (country_feed_interval_seconds{job="return-safeguard"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The country feed {{ $labels.source }} has missed three fetches.

      - alert: SafeguardVersionsDiffer
        expr: count(count by (version) (safeguard_build_info{job="return-safeguard"})) > 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: The services run different versions.
