# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a service is down when no replica responds or none exists; one lost replica is only a warning
    interval: 1m
    input_series:
      - series: 'up{job="return-safeguard", component="gateway", instance="a"}'
        values: 1x20
      - series: 'up{job="return-safeguard", component="intake", instance="a"}'
        values: 1x20
      - series: 'up{job="return-safeguard", component="intake", instance="b"}'
        values: 1x4 0x15
      - series: 'up{job="return-safeguard", component="country-risk", instance="a"}'
        values: 1x4 0x15
      - series: 'up{job="return-safeguard", component="reintegration-partner", instance="a"}'
        values: 1x4 0 1x14
      - series: 'up{job="return-safeguard", component="notification", instance="a"}'
        values: 1x4 stale
      - series: 'up{job="return-safeguard", component="issuer", instance="a"}'
        values: 1x20
    alert_rule_test:
      - eval_time: 6m
        alertname: SafeguardServiceDown
        exp_alerts: []
      - eval_time: 8m
        alertname: SafeguardServiceDown
        exp_alerts:
          - exp_labels: { severity: critical, job: return-safeguard, component: country-risk }
            exp_annotations:
              summary: No replica of country-risk responds.
          - exp_labels: { severity: critical, job: return-safeguard, component: notification }
            exp_annotations:
              summary: No replica of notification responds.
      - eval_time: 14m
        alertname: SafeguardReplicaDown
        exp_alerts: []
      - eval_time: 16m
        alertname: SafeguardReplicaDown
        exp_alerts:
          - exp_labels: { severity: warning, job: return-safeguard, component: intake, instance: b }
            exp_annotations:
              summary: Replica b of intake does not respond.

  - name: three restarts raise an alert, and two do not
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{job="return-safeguard", component="intake", instance="a"}'
        values: 1x4 300x4 600x4 900x4
    alert_rule_test:
      - eval_time: 14m
        alertname: SafeguardRestarting
        exp_alerts: []
      - eval_time: 16m
        alertname: SafeguardRestarting
        exp_alerts:
          - exp_labels: { severity: warning, component: intake }
            exp_annotations:
              summary: A replica of intake has restarted at least three times in 30 minutes.

  - name: a dependency that stays down for one replica raises an alert, and a short outage does not
    interval: 1m
    input_series:
      - series: 'readiness_check_up{job="return-safeguard", component="intake", instance="a", check="keys"}'
        values: 1 0 1 1 0x10
      - series: 'readiness_check_up{job="return-safeguard", component="intake", instance="b", check="keys"}'
        values: 1x14
    alert_rule_test:
      - eval_time: 1m
        alertname: SafeguardDependencyDown
        exp_alerts: []
      - eval_time: 7m
        alertname: SafeguardDependencyDown
        exp_alerts:
          - exp_labels: { severity: critical, component: intake, check: keys }
            exp_annotations:
              summary: The keys check of intake fails.

  - name: an ageing outbox raises an alert, and a busy one does not
    interval: 1m
    input_series:
      - series: 'messaging_outbox_age_seconds{job="return-safeguard", component="intake", instance="a"}'
        values: 0+60x10
      - series: 'messaging_outbox_age_seconds{job="return-safeguard", component="country-risk", instance="a"}'
        values: 5x10
    alert_rule_test:
      - eval_time: 3m
        alertname: SafeguardOutboxStuck
        exp_alerts: []
      - eval_time: 5m
        alertname: SafeguardOutboxStuck
        exp_alerts:
          - exp_labels: { severity: critical, component: intake }
            exp_annotations:
              summary: Messages from intake are not reaching the broker. They may include danger reports.

  - name: dead letters count once although every replica reports them, until they are settled
    interval: 1m
    input_series:
      - series: 'messaging_dead_letters{job="return-safeguard", component="notification", instance="a"}'
        values: 0 0 3x3 0x3
      - series: 'messaging_dead_letters{job="return-safeguard", component="notification", instance="b"}'
        values: 0 0 3x3 0x3
    alert_rule_test:
      - eval_time: 1m
        alertname: SafeguardDeadLetters
        exp_alerts: []
      - eval_time: 4m
        alertname: SafeguardDeadLetters
        exp_alerts:
          - exp_labels: { severity: critical, component: notification }
            exp_annotations:
              summary: Dead letters in notification need an operator (3).
      - eval_time: 7m
        alertname: SafeguardDeadLetters
        exp_alerts: []

  - name: repeated pauses raise an alert, and a single pause does not
    interval: 1m
    input_series:
      - series: 'messaging_paused_total{job="return-safeguard", component="country-risk", instance="a"}'
        values: 0+2x20
      - series: 'messaging_paused_total{job="return-safeguard", component="intake", instance="a"}'
        values: 0 1x19
    alert_rule_test:
      - eval_time: 9m
        alertname: SafeguardMessagesPaused
        exp_alerts: []
      - eval_time: 12m
        alertname: SafeguardMessagesPaused
        exp_alerts:
          - exp_labels: { severity: critical, component: country-risk }
            exp_annotations:
              summary: Message handling in country-risk keeps pausing.

  - name: a task that keeps failing raises an alert, and a single failure does not
    interval: 1m
    input_series:
      - series: 'due_work_failures_total{job="return-safeguard", component="intake", instance="a", task="erased files"}'
        values: 1+1x30
      - series: 'due_work_failures_total{job="return-safeguard", component="intake", instance="a", task="abandoned files"}'
        values: 1 2x29
    alert_rule_test:
      - eval_time: 15m
        alertname: SafeguardScheduledWorkFailing
        exp_alerts: []
      - eval_time: 22m
        alertname: SafeguardScheduledWorkFailing
        exp_alerts:
          - exp_labels: { severity: warning, component: intake, task: erased files }
            exp_annotations:
              summary: The task "erased files" of intake keeps failing.

  - name: server errors count; refused requests, probes and scrapes do not
    interval: 1m
    input_series:
      - series: 'http_request_duration_seconds_count{job="return-safeguard", component="intake", instance="a", route="/api/returns", status="500"}'
        values: 0+1x20
      - series: 'http_request_duration_seconds_count{job="return-safeguard", component="intake", instance="a", route="/api/returns", status="200"}'
        values: 0+9x20
      - series: 'http_request_duration_seconds_count{job="return-safeguard", component="intake", instance="a", route="/health/live", status="200"}'
        values: 0+100x20
      - series: 'http_request_duration_seconds_count{job="return-safeguard", component="issuer", instance="a", route="/health/ready", status="503"}'
        values: 0+9x20
      - series: 'http_request_duration_seconds_count{job="return-safeguard", component="issuer", instance="a", route="/sign-in", status="401"}'
        values: 0+9x20
    alert_rule_test:
      - eval_time: 9m
        alertname: SafeguardRequestsFailing
        exp_alerts: []
      - eval_time: 12m
        alertname: SafeguardRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, component: intake }
            exp_annotations:
              summary: More than 5% of requests to intake end in a server error.

  - name: a lost log line raises an alert that ends by itself
    interval: 1m
    input_series:
      - series: 'log_lines_lost_total{job="return-safeguard", component="gateway", instance="a"}'
        values: 0x4 1x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SafeguardLogLinesLost
        exp_alerts: []
      - eval_time: 6m
        alertname: SafeguardLogLinesLost
        exp_alerts:
          - exp_labels: { severity: warning, component: gateway }
            exp_annotations:
              summary: The log of gateway cannot be written. The disk may be full.
      - eval_time: 20m
        alertname: SafeguardLogLinesLost
        exp_alerts: []

  - name: an overdue urgent alert counts once across replicas, and a warning does not
    interval: 1m
    input_series:
      - series: 'notification_alerts_overdue{job="return-safeguard", severity="critical", instance="a"}'
        values: 0x19 1x19 0x5
      - series: 'notification_alerts_overdue{job="return-safeguard", severity="critical", instance="b"}'
        values: 0x19 1x19 0x5
      - series: 'notification_alerts_overdue{job="return-safeguard", severity="warning", instance="a"}'
        values: 3x45
    alert_rule_test:
      - eval_time: 19m
        alertname: SafeguardAlertsOverdue
        exp_alerts: []
      - eval_time: 36m
        alertname: SafeguardAlertsOverdue
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Nobody has acknowledged a high or critical alert that is overdue or escalated.
      - eval_time: 42m
        alertname: SafeguardAlertsOverdue
        exp_alerts: []

  - name: mail that waits raises an alert, and a webhook does not
    interval: 1m
    input_series:
      - series: 'notification_undelivered_age_seconds{job="return-safeguard", channel="email"}'
        values: 0+60x30
      - series: 'notification_undelivered_age_seconds{job="return-safeguard", channel="webhook"}'
        values: 0+60x30
    alert_rule_test:
      - eval_time: 15m
        alertname: SafeguardMailUndelivered
        exp_alerts: []
      - eval_time: 22m
        alertname: SafeguardMailUndelivered
        exp_alerts:
          - exp_labels: { severity: critical, channel: email }
            exp_annotations:
              summary: A message on the email channel has waited for over 15 minutes.

  - name: an abandoned letter raises an alert for an hour
    interval: 1m
    input_series:
      - series: 'notification_abandoned_total{job="return-safeguard", channel="letter"}'
        values: 0x4 1x80
      - series: 'notification_abandoned_total{job="return-safeguard", channel="webhook"}'
        values: 0+1x85
    alert_rule_test:
      - eval_time: 4m
        alertname: SafeguardMailAbandoned
        exp_alerts: []
      - eval_time: 6m
        alertname: SafeguardMailAbandoned
        exp_alerts:
          - exp_labels: { severity: warning, channel: letter }
            exp_annotations:
              summary: A message on the letter channel was given up.
      - eval_time: 70m
        alertname: SafeguardMailAbandoned
        exp_alerts: []

  - name: each feed is measured by its own interval
    interval: 1m
    input_series:
      - series: 'country_feed_age_seconds{job="return-safeguard", source="gdacs"}'
        values: 0+60x60
      - series: 'country_feed_interval_seconds{job="return-safeguard", source="gdacs"}'
        values: 900x60
      - series: 'country_feed_age_seconds{job="return-safeguard", source="wgi"}'
        values: 0+60x60
      - series: 'country_feed_interval_seconds{job="return-safeguard", source="wgi"}'
        values: 86400x60
    alert_rule_test:
      - eval_time: 45m
        alertname: SafeguardFeedStale
        exp_alerts: []
      - eval_time: 58m
        alertname: SafeguardFeedStale
        exp_alerts:
          - exp_labels: { severity: warning, source: gdacs }
            exp_annotations:
              summary: The country feed gdacs has missed three fetches.

  - name: a service that an upgrade left behind raises an alert
    interval: 1m
    input_series:
      - series: 'safeguard_build_info{job="return-safeguard", component="intake", version="0.2.0"}'
        values: 1x40
      - series: 'safeguard_build_info{job="return-safeguard", component="gateway", version="0.2.0"}'
        values: 1x40
      - series: 'safeguard_build_info{job="return-safeguard", component="issuer", version="0.1.0"}'
        values: 1x34 stale
    alert_rule_test:
      - eval_time: 29m
        alertname: SafeguardVersionsDiffer
        exp_alerts: []
      - eval_time: 31m
        alertname: SafeguardVersionsDiffer
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The services run different versions.
      - eval_time: 37m
        alertname: SafeguardVersionsDiffer
        exp_alerts: []
