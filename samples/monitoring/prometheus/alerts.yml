# Alerts for systems that export metrics with casty-micrometer. Load this file with rule_files in prometheus.yml, and
# adjust the thresholds to your service's objectives.
#
# The rules that fire on a single event have a second clause, for a counter that is above zero at its first scrape.
groups:
  - name: casty
    rules:
      - alert: CastyEffectsStuck
        expr: casty_effects_stuck_messages > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} has {{ $value }} stuck deliveries, events or reminders. The dashboard and the log show the cause"
      - alert: CastyDeadLetters
        expr: casty_effects_dead_messages > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} has {{ $value }} dead letters. Fix the cause, then resend or drop them"
      - alert: CastyEffectsFailed
        expr: >-
          increase(casty_effects_failed_messages_total[5m]) > 0
          or (casty_effects_failed_messages_total > 0 unless last_over_time(casty_effects_failed_messages_total[1h] offset 5m))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} on {{ $labels.system }} has dead-lettered a message. The log has the cause"
      - alert: CastyCallsExpire
        expr: >-
          increase(casty_calls_total{outcome="unknown"}[5m]) > 0
          or (casty_calls_total{outcome="unknown"} > 0 unless last_over_time(casty_calls_total{outcome="unknown"}[1h] offset 5m))
        labels: {severity: warning}
        annotations:
          summary: "A call of {{ $labels.actor }} on {{ $labels.system }} has ended with an unknown result. Check its receiver"
      - alert: CastyActorsStranded
        expr: casty_stranded_actors > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} can't reactivate {{ $value }} actors that have due work. Check whether their class was removed"
      - alert: CastyActorsCannotStart
        expr: casty_unstartable_actors > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} can't start {{ $value }} actors. The log has the cause"
      # Only NaN, which stands for an unknown value, differs from itself.
      - alert: CastyEffectsUnknown
        expr: casty_effects_dead_messages != casty_effects_dead_messages
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.system }} can't count its dead letters. The dashboard's Effects view shows why"
      - alert: CastyJournalStalled
        expr: casty_journal_stalled_seconds >= 30
        labels: {severity: critical}
        annotations:
          summary: "The journal of {{ $labels.system }} can't write, so durable actors wait or fail. Check the database or the disk"
      - alert: CastyNodesDisagree
        expr: max by (job) (casty_cluster_members_nodes) != min by (job) (casty_cluster_members_nodes)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The nodes of {{ $labels.job }} see different members. Check the network between them"
      - alert: CastyNoMajority
        expr: casty_cluster_lease_seconds == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} has no lease, so it can't own durable actors. Check the founders or the shared database"
      - alert: CastyCopiesMissing
        expr: casty_cluster_copies_missing_copies > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The actors of {{ $labels.system }} are missing {{ $value }} replicas"
      - alert: CastyJournalNearlyFull
        expr: casty_journal_room_bytes < 1e9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The journal of {{ $labels.system }} has {{ $value | humanize1024 }}B of disk space left"
      - alert: CastyDiskSlow
        expr: rate(casty_journal_write_seconds_sum[5m]) / rate(casty_journal_write_seconds_count[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A journal write on {{ $labels.system }} takes {{ $value | humanizeDuration }}"
      - alert: CastyActorFallsBehind
        expr: casty_mailbox_oldest_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Messages to {{ $labels.actor }} on {{ $labels.system }} wait for {{ $value | humanizeDuration }}"
      - alert: CastyHandlerHangs
        expr: rate(casty_handler_long_seconds_total[2m]) > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} on {{ $labels.system }} hangs in the handler of {{ $labels.message }}"
      - alert: CastyActorsFail
        expr: rate(casty_actor_failures_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} on {{ $labels.system }} fails with {{ $labels.exception }} while handling {{ $labels.message }}"
      - alert: CastyActorsGaveUp
        expr: >-
          increase(casty_actor_giveups_actors_total[5m]) > 0
          or (casty_actor_giveups_actors_total > 0 unless last_over_time(casty_actor_giveups_actors_total[1h] offset 5m))
        labels: {severity: warning}
        annotations:
          summary: "Supervision has stopped an actor of the class {{ $labels.actor }} on {{ $labels.system }}"
      - alert: CastyAsksTimeOut
        expr: rate(casty_ask_timeouts_asks_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} on {{ $labels.system }} does not answer {{ $labels.message }} in time"
      - alert: CastyOutboxStuck
        expr: casty_outbox_oldest_seconds > 60
        labels: {severity: critical}
        annotations:
          summary: "A message has been in the outbox table of {{ $labels.job }} for over a minute. The log has the cause"
      - alert: CastyProjectionLags
        expr: casty_projection_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The projection {{ $labels.projection }} is over a minute behind the event log"
