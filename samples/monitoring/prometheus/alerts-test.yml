# Run with: promtool test rules alerts-test.yml
# Each test has one sample a minute from a healthy and a failing system. The alert must fire for the failing system only,
# and end after that system has recovered.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'casty_effects_stuck_messages{system="healthy"}', values: 0x40}
      - {series: 'casty_effects_stuck_messages{system="failing"}', values: 0x4 2x9 0x25}
    alert_rule_test:
      - alertname: CastyEffectsStuck
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "failing has 2 stuck deliveries, events or reminders. The dashboard and the log show the cause"}
      - {alertname: CastyEffectsStuck, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_effects_failed_messages_total{actor="Cart",system="healthy"}', values: 3x40}
      - {series: 'casty_effects_failed_messages_total{actor="Cart",system="failing"}', values: 0x8 1x40}
      - {series: 'casty_effects_failed_messages_total{actor="Cart",system="failing-at-start"}', values: _x9 1x40}
    alert_rule_test:
      - alertname: CastyEffectsFailed
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, system: failing, severity: warning}
            exp_annotations: {summary: "Cart on failing has dead-lettered a message. The log has the cause"}
          - exp_labels: {actor: Cart, system: failing-at-start, severity: warning}
            exp_annotations: {summary: "Cart on failing-at-start has dead-lettered a message. The log has the cause"}
      - {alertname: CastyEffectsFailed, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_calls_total{actor="Cart",outcome="unknown",system="healthy"}', values: 3x40}
      - {series: 'casty_calls_total{actor="Cart",outcome="unknown",system="failing"}', values: 0x8 1x40}
      - {series: 'casty_calls_total{actor="Cart",outcome="unknown",system="failing-at-start"}', values: _x9 1x40}
    alert_rule_test:
      - alertname: CastyCallsExpire
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, outcome: unknown, system: failing, severity: warning}
            exp_annotations: {summary: "A call of Cart on failing has ended with an unknown result. Check its receiver"}
          - exp_labels: {actor: Cart, outcome: unknown, system: failing-at-start, severity: warning}
            exp_annotations: {summary: "A call of Cart on failing-at-start has ended with an unknown result. Check its receiver"}
      - {alertname: CastyCallsExpire, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_stranded_actors{system="healthy"}', values: 0x40}
      - {series: 'casty_stranded_actors{system="failing"}', values: 0x4 2x9 0x25}
    alert_rule_test:
      - alertname: CastyActorsStranded
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "failing can't reactivate 2 actors that have due work. Check whether their class was removed"}
      - {alertname: CastyActorsStranded, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_unstartable_actors{system="healthy"}', values: 0x11 1 0x28}
      - {series: 'casty_unstartable_actors{system="failing"}', values: 0x4 2x9 0x25}
    alert_rule_test:
      - alertname: CastyActorsCannotStart
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "failing can't start 2 actors. The log has the cause"}
      - {alertname: CastyActorsCannotStart, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_effects_dead_messages{system="healthy"}', values: NaN NaN 0x38}
      - {series: 'casty_effects_dead_messages{system="failing"}', values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN 0x20}
    alert_rule_test:
      - alertname: CastyEffectsUnknown
        eval_time: 18m
        exp_alerts:
          - exp_labels: {system: failing, severity: warning}
            exp_annotations: {summary: "failing can't count its dead letters. The dashboard's Effects view shows why"}
      - {alertname: CastyEffectsUnknown, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_journal_stalled_seconds{system="healthy"}', values: 0x11 12 0x28}
      - {series: 'casty_journal_stalled_seconds{system="failing"}', values: 0x4 60+60x9 0x25}
    alert_rule_test:
      - alertname: CastyJournalStalled
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "The journal of failing can't write, so durable actors wait or fail. Check the database or the disk"}
      - {alertname: CastyJournalStalled, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_cluster_members_nodes{job="shop",system="healthy"}', values: 3x40}
      - {series: 'casty_cluster_members_nodes{job="shop",system="failing"}', values: 3x4 1x9 3x25}
    alert_rule_test:
      - alertname: CastyNodesDisagree
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: shop, severity: critical}
            exp_annotations: {summary: "The nodes of shop see different members. Check the network between them"}
      - {alertname: CastyNodesDisagree, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_cluster_lease_seconds{system="healthy"}', values: 2x11 0 2x28}
      - {series: 'casty_cluster_lease_seconds{system="failing"}', values: 2x4 0x9 2x25}
    alert_rule_test:
      - alertname: CastyNoMajority
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "failing has no lease, so it can't own durable actors. Check the founders or the shared database"}
      - {alertname: CastyNoMajority, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_cluster_copies_missing_copies{system="healthy"}', values: 0x9 1x3 0x26}
      - {series: 'casty_cluster_copies_missing_copies{system="failing"}', values: 0x4 2x9 0x25}
    alert_rule_test:
      - alertname: CastyCopiesMissing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: warning}
            exp_annotations: {summary: "The actors of failing are missing 2 replicas"}
      - {alertname: CastyCopiesMissing, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_journal_room_bytes{system="healthy"}', values: 5e9x40}
      - {series: 'casty_journal_room_bytes{system="failing"}', values: 5e9x4 1048576x9 5e9x25}
    alert_rule_test:
      - alertname: CastyJournalNearlyFull
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "The journal of failing has 1MiB of disk space left"}
      - {alertname: CastyJournalNearlyFull, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_journal_write_seconds_sum{system="healthy"}', values: 0+1x40}
      - {series: 'casty_journal_write_seconds_sum{system="failing"}', values: 0+30x14 421+1x25}
      - {series: 'casty_journal_write_seconds_count{system="healthy"}', values: 0+60x40}
      - {series: 'casty_journal_write_seconds_count{system="failing"}', values: 0+60x40}
    alert_rule_test:
      - alertname: CastyDiskSlow
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: warning}
            exp_annotations: {summary: "A journal write on failing takes 500ms"}
      - {alertname: CastyDiskSlow, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_mailbox_oldest_seconds{actor="Cart",system="healthy"}', values: 1x40}
      - {series: 'casty_mailbox_oldest_seconds{actor="Cart",system="failing"}', values: 0x4 20x9 0x25}
    alert_rule_test:
      - alertname: CastyActorFallsBehind
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, system: failing, severity: warning}
            exp_annotations: {summary: "Messages to Cart on failing wait for 20s"}
      - {alertname: CastyActorFallsBehind, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_handler_long_seconds_total{actor="Cart",message="Cart.Add",system="healthy"}', values: 0+2x40}
      - {series: 'casty_handler_long_seconds_total{actor="Cart",message="Cart.Add",system="failing"}', values: 0+60x14 840x25}
    alert_rule_test:
      - alertname: CastyHandlerHangs
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, message: Cart.Add, system: failing, severity: warning}
            exp_annotations: {summary: "Cart on failing hangs in the handler of Cart.Add"}
      - {alertname: CastyHandlerHangs, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_actor_failures_total{actor="Cart",message="Cart.Add",exception="SQLException",system="healthy"}', values: 0+2x40}
      - {series: 'casty_actor_failures_total{actor="Cart",message="Cart.Add",exception="SQLException",system="failing"}', values: 0+60x14 840x25}
    alert_rule_test:
      - alertname: CastyActorsFail
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, message: Cart.Add, exception: SQLException, system: failing, severity: warning}
            exp_annotations: {summary: "Cart on failing fails with SQLException while handling Cart.Add"}
      - {alertname: CastyActorsFail, eval_time: 30m}

  # A series of failures doesn't start at zero. The expression is the one in docs/reference/meters.md.
  - interval: 1m
    input_series:
      - {series: 'casty_actor_failures_total{actor="Cart",message="Cart.Add",exception="SQLException",system="once"}', values: _x2 1x40}
      - {series: 'casty_actor_failures_total{actor="Cart",message="Cart.Add",exception="SQLException",system="failing"}', values: _x10 60+60x30}
    alert_rule_test:
      - alertname: CastyActorsFail
        eval_time: 16m
        exp_alerts:
          - exp_labels: {actor: Cart, message: Cart.Add, exception: SQLException, system: failing, severity: warning}
            exp_annotations: {summary: "Cart on failing fails with SQLException while handling Cart.Add"}
    promql_expr_test:
      - expr: &any-failure >-
          increase(casty_actor_failures_total[5m]) > 0
          or (casty_actor_failures_total unless last_over_time(casty_actor_failures_total[1h] offset 5m))
        eval_time: 3m
        exp_samples:
          - {labels: 'casty_actor_failures_total{actor="Cart",message="Cart.Add",exception="SQLException",system="once"}', value: 1}
      - {expr: *any-failure, eval_time: 9m}

  - interval: 1m
    input_series:
      - {series: 'casty_actor_giveups_actors_total{actor="Cart",system="healthy"}', values: 3x40}
      - {series: 'casty_actor_giveups_actors_total{actor="Cart",system="failing"}', values: 0x8 1x40}
      - {series: 'casty_actor_giveups_actors_total{actor="Cart",system="failing-at-start"}', values: _x9 1x40}
    alert_rule_test:
      - alertname: CastyActorsGaveUp
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, system: failing, severity: warning}
            exp_annotations: {summary: "Supervision has stopped an actor of the class Cart on failing"}
          - exp_labels: {actor: Cart, system: failing-at-start, severity: warning}
            exp_annotations: {summary: "Supervision has stopped an actor of the class Cart on failing-at-start"}
      - {alertname: CastyActorsGaveUp, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_ask_timeouts_asks_total{actor="Cart",message="Cart.Add",system="healthy"}', values: 0+2x40}
      - {series: 'casty_ask_timeouts_asks_total{actor="Cart",message="Cart.Add",system="failing"}', values: 0+60x14 840x25}
    alert_rule_test:
      - alertname: CastyAsksTimeOut
        eval_time: 12m
        exp_alerts:
          - exp_labels: {actor: Cart, message: Cart.Add, system: failing, severity: warning}
            exp_annotations: {summary: "Cart on failing does not answer Cart.Add in time"}
      - {alertname: CastyAsksTimeOut, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_effects_dead_messages{system="healthy"}', values: 0x40}
      - {series: 'casty_effects_dead_messages{system="failing"}', values: 0x4 2x9 0x25}
    alert_rule_test:
      - alertname: CastyDeadLetters
        eval_time: 12m
        exp_alerts:
          - exp_labels: {system: failing, severity: critical}
            exp_annotations: {summary: "failing has 2 dead letters. Fix the cause, then resend or drop them"}
      - {alertname: CastyDeadLetters, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_outbox_oldest_seconds{job="healthy"}', values: 1x40}
      - {series: 'casty_outbox_oldest_seconds{job="failing"}', values: 0x4 60+60x9 0x25}
    alert_rule_test:
      - alertname: CastyOutboxStuck
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: failing, severity: critical}
            exp_annotations: {summary: "A message has been in the outbox table of failing for over a minute. The log has the cause"}
      - {alertname: CastyOutboxStuck, eval_time: 30m}

  - interval: 1m
    input_series:
      - {series: 'casty_projection_lag_seconds{projection="healthy"}', values: 1x40}
      - {series: 'casty_projection_lag_seconds{projection="failing"}', values: 0x4 90x9 0x25}
    alert_rule_test:
      - alertname: CastyProjectionLags
        eval_time: 12m
        exp_alerts:
          - exp_labels: {projection: failing, severity: warning}
            exp_annotations: {summary: "The projection failing is over a minute behind the event log"}
      - {alertname: CastyProjectionLags, eval_time: 30m}
