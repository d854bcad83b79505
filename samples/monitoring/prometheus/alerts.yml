# Alerts for systems that export metrics with casty-micrometer. Load this file with rule_files in prometheus.yml, and
# adjust the thresholds to your service's objectives.
groups:
  - name: casty
    rules:
      - alert: CastyNodesDisagree
        expr: max by (job) (casty_cluster_members_nodes) != min by (job) (casty_cluster_members_nodes)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Nodes of {{ $labels.job }} see different members: the network between them is cut"
      - alert: CastyNoMajority
        expr: casty_cluster_lease_seconds == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.system }} may own no replicated actors: it hears no majority of the founders"
      - alert: CastyCopiesMissing
        expr: casty_cluster_copies_missing_copies > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} copies of replicated actors of {{ $labels.system }} are missing"
      - alert: CastyJournalNearlyFull
        expr: casty_journal_room_bytes < 1e9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The journal of {{ $labels.system }} has {{ $value | humanize1024 }}B of disk left"
      - alert: CastyDiskSlow
        expr: rate(casty_journal_write_seconds_sum[5m]) / rate(casty_journal_write_seconds_count[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.system }} takes {{ $value | humanizeDuration }} for a write"
      - alert: CastyActorFallsBehind
        expr: casty_mailbox_oldest_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Messages to {{ $labels.actor }} of {{ $labels.system }} wait for {{ $value | humanizeDuration }}"
      - alert: CastyHandlerHangs
        expr: rate(casty_handler_long_seconds_total[1m]) > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} of {{ $labels.system }} hangs in the handler of {{ $labels.message }}"
      - alert: CastyActorsFail
        expr: rate(casty_actor_failures_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} of {{ $labels.system }} fails with {{ $labels.exception }} at {{ $labels.message }}"
      - alert: CastyActorsGaveUp
        expr: increase(casty_actor_giveups_actors_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} of {{ $labels.system }} was stopped by its supervision"
      - alert: CastyAsksTimeOut
        expr: rate(casty_ask_timeouts_asks_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.actor }} of {{ $labels.system }} does not answer {{ $labels.message }} in time"
