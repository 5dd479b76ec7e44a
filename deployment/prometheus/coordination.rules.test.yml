# promtool test rules coordination.rules.test.yml
#
# Each case lists all firing alerts, so it also checks that no other alert fires.
rule_files:
  - coordination.rules.yml

evaluation_interval: 1m

tests:
  - name: a rolling update fires no alert
    interval: 15s
    input_series:
      # shop-1 stops at 5 minutes, and is back two minutes later
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="shop-1"}'
        values: '0.002x20 NaN+0x8 0.002x40'
      - series: 'coordination_peers_members{job="shop", instance="shop-0", state="gone"}'
        values: '0x20 1x8 0x40'
      - series: 'coordination_peers_members{job="shop", instance="shop-0", state="suspected"}'
        values: '0x20 1 0x48'
      - series: 'coordination_peers_vote{job="shop", instance="shop-1", state="recovering"}'
        values: '0x20 _x6 1 0x42'
      # One acquisition failed during the shutdown, and two found the lock busy
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-1", name="seat", outcome="failed"}'
        values: '0x19 1 _x8 0x40'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="seat", outcome="busy"}'
        values: '0x20 2x50'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="seat", outcome="acquired"}'
        values: '0+4x70'
      - series: 'coordination_lock_waiting{job="shop", instance="shop-0", name="seat"}'
        values: '0 2 1 0 0 3 0 1x60'
      - series: 'coordination_lock_lost_total{job="shop", instance="shop-0", name="seat"}'
        values: '0x70'
      # Leadership moves from shop-1 to shop-0
      - series: 'coordination_election_leader{job="shop", instance="shop-1", group="expiry"}'
        values: '1x19 0 _x8 0x40'
      - series: 'coordination_election_leader{job="shop", instance="shop-0", group="expiry"}'
        values: '0x22 1x48'
      # Messages were held back briefly, and an operation was rolled back
      - series: 'coordination_messages_held_back_longest_seconds{job="shop", instance="shop-0"}'
        values: '0x20 1.5 0x49'
      - series: 'coordination_operation_rollback_seconds_count{job="shop", instance="shop-0", executor="operations", name="charge", outcome="success"}'
        values: '_x20 1x50'
      - series: 'coordination_operation_rejected_total{job="shop", instance="shop-0", executor="operations", reason="queue_full"}'
        values: '0x70'
      - series: 'coordination_operation_unstarted_total{job="shop", instance="shop-0", executor="operations", outcome="evicted"}'
        values: '0x70'
      # A port scanner connected once
      - series: 'coordination_peers_refused_total{job="shop", instance="shop-0", cause="malformed"}'
        values: '0x20 3x50'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[17m])
        eval_time: 17m
        exp_samples: []

  - name: two of three voters are down
    interval: 15s
    input_series:
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="seat", outcome="failed"}'
        values: '0x20 0+2x40 80x40'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="seat", outcome="acquired"}'
        values: '0+4x20 80x40 80+4x40'
      - series: 'coordination_lock_waiting{job="shop", instance="shop-0", name="seat"}'
        values: '0x20 4x40 0x40'
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="shop-1"}'
        values: '0.002x20 NaN+0x40 0.002x40'
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="shop-2"}'
        values: '0.002x20 NaN+0x40 0.002x40'
      - series: 'coordination_election_leader{job="shop", instance="shop-0", group="expiry"}'
        values: '1x20 0x40 1x40'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationLocksUnavailable", alertstate="firing", severity="critical", job="shop", instance="shop-0"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationLockStuck", alertstate="firing", severity="critical", job="shop", name="seat"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationNoLeader", alertstate="firing", severity="critical", job="shop", group="expiry"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationPeerGone", alertstate="firing", severity="warning", job="shop", node="shop-1"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationPeerGone", alertstate="firing", severity="warning", job="shop", node="shop-2"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples: []

  - name: a holder hangs until its maximum hold expires
    interval: 15s
    input_series:
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="report", outcome="acquired"}'
        values: '1x100'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-1", name="report", outcome="acquired"}'
        values: '0x44 1x56'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-1", name="report", outcome="busy"}'
        values: '0x6 0+1x19 20x75'
      - series: 'coordination_lock_waiting{job="shop", instance="shop-1", name="report"}'
        values: '0x4 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1x24 0x60'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="leader", outcome="acquired"}'
        values: '1x100'
      - series: 'coordination_lock_waiting{job="shop", instance="shop-1", name="leader"}'
        values: '1x100'
      - series: 'coordination_lock_lost_total{job="shop", instance="shop-0", name="report"}'
        values: '0x43 1x57'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationLockStuck", alertstate="firing", severity="critical", job="shop", name="report"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationLeaseLost", alertstate="firing", severity="warning", job="shop", instance="shop-0", name="report"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 24m
        exp_samples: []

  - name: operations arrive faster than they complete
    interval: 15s
    input_series:
      - series: 'coordination_operation_rejected_total{job="shop", instance="shop-0", executor="operations", reason="queue_full"}'
        values: '0x20 0+5x8 40x40'
      - series: 'coordination_operation_unstarted_total{job="shop", instance="shop-0", executor="operations", outcome="evicted"}'
        values: '0x70'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationQueueFull", alertstate="firing", severity="critical", job="shop", instance="shop-0", executor="operations"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples: []

  - name: a critical operation evicts another from a full queue
    interval: 15s
    input_series:
      - series: 'coordination_operation_rejected_total{job="shop", instance="shop-0", executor="operations", reason="queue_full"}'
        values: '0x70'
      - series: 'coordination_operation_unstarted_total{job="shop", instance="shop-0", executor="operations", outcome="evicted"}'
        values: '0x20 1x50'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationQueueFull", alertstate="firing", severity="critical", job="shop", instance="shop-0", executor="operations"}'
            value: 1

  - name: an operation hangs, and ignores its cancellation
    interval: 15s
    input_series:
      - series: 'coordination_operation_stalled_total{job="shop", instance="shop-0", executor="operations"}'
        values: '0x20 1x4 2x50'
      - series: 'coordination_operation_abandoned{job="shop", instance="shop-0", executor="operations"}'
        values: '0x24 1x40'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationOperationsStalled", alertstate="firing", severity="critical", job="shop", instance="shop-0", executor="operations"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationOperationAbandoned", alertstate="firing", severity="warning", job="shop", instance="shop-0", executor="operations"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationOperationAbandoned", alertstate="firing", severity="warning", job="shop", instance="shop-0", executor="operations"}'
            value: 1

  - name: both the first and a later failure of a rollback are reported
    interval: 15s
    input_series:
      - series: 'coordination_operation_rollback_seconds_count{job="shop", instance="shop-0", executor="operations", name="charge", outcome="failed"}'
        values: '_x20 1x80'
      - series: 'coordination_operation_rollback_seconds_count{job="shop", instance="shop-0", executor="operations", name="reserve", outcome="timeout"}'
        values: '3x40 4x60'
      - series: 'coordination_operation_rollback_seconds_count{job="shop", instance="shop-0", executor="operations", name="print", outcome="success"}'
        values: '3+1x100'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationRollbackFailed", alertstate="firing", severity="critical", job="shop", name="charge"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationRollbackFailed", alertstate="firing", severity="critical", job="shop", name="reserve"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationRollbackFailed", alertstate="firing", severity="critical", job="shop", name="reserve"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 22m
        exp_samples: []

  - name: a listener cannot handle a message
    interval: 15s
    input_series:
      - series: 'coordination_messages_dead_letters_total{job="shop", instance="shop-0", subscriber="board.onReserved"}'
        values: '_x20 1x80'
      - series: 'coordination_messages_dead_letters_total{job="shop", instance="shop-1", subscriber="board.onReserved"}'
        values: '0x100'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationMessageNotHandled", alertstate="firing", severity="warning", job="shop", subscriber="board.onReserved"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: one durable rollback succeeds on retry, and another stays stuck until it is resolved
    interval: 15s
    input_series:
      - series: 'coordination_operation_durable_stuck{job="shop", instance="shop-0"}'
        values: '0x3 1x11 0x23 1x11 stale'
      - series: 'coordination_operation_durable_unknown{job="shop", instance="shop-0"}'
        values: '0x51 stale'
      - series: 'coordination_operation_durable_stuck{job="shop", instance="shop-1"}'
        values: '0x3 1x11 0x23 1x59 0x20'
      - series: 'coordination_operation_durable_unknown{job="shop", instance="shop-1"}'
        values: '0x120'
      # This instance cannot reach the database
      - series: 'coordination_operation_durable_stuck{job="shop", instance="shop-2"}'
        values: '_x84 NaN+0x16 0x20'
      - series: 'coordination_operation_durable_unknown{job="shop", instance="shop-2"}'
        values: '_x84 NaN+0x16 0x20'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 16m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationRollbackStuck", alertstate="firing", severity="critical", job="shop"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 24m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationRollbackStuck", alertstate="firing", severity="critical", job="shop"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 27m
        exp_samples: []

  - name: an operation is unknown during a rolling update, and another stays unknown after the next one
    interval: 15s
    input_series:
      - series: 'coordination_operation_durable_stuck{job="shop", instance="shop-old"}'
        values: '0x3 1x39 stale'
      - series: 'coordination_operation_durable_unknown{job="shop", instance="shop-old"}'
        values: '0x3 1x39 stale'
      - series: 'coordination_operation_durable_stuck{job="shop", instance="shop-new"}'
        values: '_x40 1x3 0x35 1x79 0x20'
      - series: 'coordination_operation_durable_unknown{job="shop", instance="shop-new"}'
        values: '_x40 1x3 0x35 1x79 0x20'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 34m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationOperationUnknown", alertstate="firing", severity="warning", job="shop"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 42m
        exp_samples: []

  - name: a job is late for a moment, then overdue on one instance, then on all until it runs
    interval: 15s
    input_series:
      - series: 'coordination_job_overdue{job="shop", instance="shop-0", name="billing [north]"}'
        values: '0x3 1x3 0x11 1x39 0x20'
      - series: 'coordination_job_overdue{job="shop", instance="shop-1", name="billing [north]"}'
        values: '0x3 1x3 0x31 1x19 0x20'
      # This instance no longer has the job
      - series: 'coordination_job_overdue{job="shop", instance="shop-2", name="billing [north]"}'
        values: 'NaN+0x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 1m45s
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationJobOverdue", alertstate="firing", severity="critical", job="shop", name="billing [north]"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 16m
        exp_samples: []

  - name: a job fails twice, then three times, and succeeds while one instance is cut off from the store
    interval: 15s
    input_series:
      - series: 'coordination_job_failures{job="shop", instance="shop-0", name="invoices"}'
        values: '2x19 3x19 0x20'
      - series: 'coordination_job_overdue{job="shop", instance="shop-0", name="invoices"}'
        values: '0x60'
      - series: 'coordination_job_failures{job="shop", instance="shop-1", name="invoices"}'
        values: '2x19 3x40'
      - series: 'coordination_job_overdue{job="shop", instance="shop-1", name="invoices"}'
        values: '0x43 1x16'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationJobFailing", alertstate="firing", severity="critical", job="shop", name="invoices"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples: []

  - name: a dead letter is stored, outlasts the instance that failed, and is redelivered
    interval: 15s
    input_series:
      - series: 'coordination_messages_dead_letters_stored{job="shop", instance="shop-0", topic="sales", listener="shipping"}'
        values: '0x20 1x20 stale'
      - series: 'coordination_messages_dead_letters_stored{job="shop", instance="shop-1", topic="sales", listener="shipping"}'
        values: '0x20 1x100 0x20'
      # This instance cannot reach the database
      - series: 'coordination_messages_dead_letters_stored{job="shop", instance="shop-2", topic="sales", listener="shipping"}'
        values: '_x114 NaN NaN NaN NaN stale'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 29m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationDeadLettersStored", alertstate="firing", severity="warning", job="shop", topic="sales", listener="shipping"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 32m
        exp_samples: []

  - name: one listener has no instance until it is retired, and another is busy but keeps up
    interval: 15s
    input_series:
      - series: 'coordination_messages_backlog_age_seconds{job="shop", instance="shop-0", topic="sales", listener="shipping"}'
        values: '0+15x60 stale'
      - series: 'coordination_messages_backlog_age_seconds{job="shop", instance="shop-0", topic="sales", listener="mail"}'
        values: '200x80'
      - series: 'coordination_messages_backlog_age_seconds{job="shop", instance="shop-1", topic="sales", listener="mail"}'
        values: '200x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationBacklogOld", alertstate="firing", severity="warning", job="shop", topic="sales", listener="shipping"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: a timer stays locked, after one instance alone has lost the database
    interval: 15s
    input_series:
      - series: 'coordination_timers_overdue_seconds{job="shop", instance="shop-0"}'
        values: '0+15x60 0x20'
      - series: 'coordination_timers_overdue_seconds{job="shop", instance="shop-1"}'
        values: '0x20 15+15x39 0x20'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationTimersLate", alertstate="firing", severity="warning", job="shop"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: an instance dies before all others have received its last messages
    interval: 15s
    input_series:
      - series: 'coordination_messages_held_back_longest_seconds{job="shop", instance="shop-0"}'
        values: '0x20 12 27 0x80'
      - series: 'coordination_messages_skipped_total{job="shop", instance="shop-0"}'
        values: '0x22 4x80'
      - series: 'process_start_time_seconds{job="shop", instance="shop-0"}'
        values: '-10000x110'
      # This instance has just started
      - series: 'coordination_messages_skipped_total{job="shop", instance="shop-1"}'
        values: '_x18 0 105x80'
      - series: 'process_start_time_seconds{job="shop", instance="shop-1"}'
        values: '_x18 260x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationMessagesHeldBack", alertstate="firing", severity="warning", job="shop", instance="shop-0"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationMessagesSkipped", alertstate="firing", severity="warning", job="shop", instance="shop-0"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: a slow listener blocks publishers
    interval: 15s
    input_series:
      - series: 'coordination_messages_refused_total{job="shop", instance="shop-0", topic="seats", reason="no_room"}'
        values: '0x20 0+3x4 12x80'
      - series: 'coordination_messages_refused_total{job="shop", instance="shop-0", topic="seats", reason="too_large"}'
        values: '0x20 7x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationMessagesRefused", alertstate="firing", severity="critical", job="shop", instance="shop-0"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: []

  - name: one instance is killed and replaced, and another stays registered without a link
    interval: 15s
    input_series:
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="killed"}'
        values: '0.002x19 NaN stale'
      - series: 'coordination_peers_unreachable{job="shop", instance="shop-0", node="killed"}'
        values: '0x20 stale'
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="new"}'
        values: '_x24 NaN 0.002x60'
      - series: 'coordination_peers_unreachable{job="shop", instance="shop-0", node="new"}'
        values: '_x24 0x61'
      - series: 'coordination_peers_round_trip_seconds{job="shop", instance="shop-0", node="cut-off"}'
        values: '0.002x20 NaN+0x40 0.002x20'
      - series: 'coordination_peers_unreachable{job="shop", instance="shop-0", node="cut-off"}'
        values: '0x21 1x39 0x20'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationCopyUnreachable", alertstate="firing", severity="critical", job="shop", node="cut-off"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: an instance pauses for a few seconds every minute
    interval: 15s
    input_series:
      - series: 'coordination_peers_members{job="shop", instance="shop-0", state="suspected"}'
        values: '0x20 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 0x80'
      - series: 'coordination_peers_members{job="shop", instance="shop-1", state="suspected"}'
        values: '0x20 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 19m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationPeerSuspected", alertstate="firing", severity="warning", job="shop", instance="shop-0", state="suspected"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationPeerSuspected", alertstate="firing", severity="warning", job="shop", instance="shop-1", state="suspected"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 40m
        exp_samples: []

  - name: a host is suspended repeatedly, an instance id is used twice, and a client has the wrong secret
    interval: 15s
    input_series:
      - series: 'coordination_peers_vote{job="shop", instance="shop-0", state="recovering"}'
        values: '1x60 0x40'
      - series: 'coordination_peers_vote{job="shop", instance="shop-0", state="ready"}'
        values: '0x60 1x40'
      - series: 'coordination_peers_vote{job="shop", instance="shop-1", state="superseded"}'
        values: '0x20 1x80'
      - series: 'coordination_peers_refused_total{job="shop", instance="shop-1", cause="secret"}'
        values: '0+2x60 120x40'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationVoteMissing", alertstate="firing", severity="warning", job="shop", instance="shop-0", state="recovering"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationVoteMissing", alertstate="firing", severity="warning", job="shop", instance="shop-1", state="superseded"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationLinksRefused", alertstate="firing", severity="warning", job="shop", instance="shop-1", cause="secret"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 22m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationVoteMissing", alertstate="firing", severity="warning", job="shop", instance="shop-1", state="superseded"}'
            value: 1

  - name: callers wait long for one lock, while a fast lock and a rarely used lock fire no alert
    interval: 15s
    input_series:
      # A mean wait of 2 s for 15 minutes
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="stock", outcome="acquired"}'
        values: '0+10x100'
      - series: 'coordination_lock_acquire_seconds_sum{job="shop", instance="shop-0", name="stock", outcome="acquired"}'
        values: '0+20x60 1200x40'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="seat", outcome="acquired"}'
        values: '0+100x100'
      - series: 'coordination_lock_acquire_seconds_sum{job="shop", instance="shop-0", name="seat", outcome="acquired"}'
        values: '0+5x100'
      - series: 'coordination_lock_acquire_seconds_count{job="shop", instance="shop-0", name="report", outcome="acquired"}'
        values: '0+0.25x100'
      - series: 'coordination_lock_acquire_seconds_sum{job="shop", instance="shop-0", name="report", outcome="acquired"}'
        values: '0+5x100'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationLockContended", alertstate="firing", severity="warning", job="shop", name="stock"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 21m
        exp_samples: []

  - name: a deadlock is broken
    interval: 15s
    input_series:
      - series: 'coordination_lock_deadlocks_total{job="shop", instance="shop-0", name="account"}'
        values: '0x20 1x60'
      - series: 'coordination_lock_deadlocks_total{job="shop", instance="shop-1", name="account"}'
        values: '0x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationDeadlock", alertstate="firing", severity="warning", job="shop", name="account"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: permits differ briefly during a rolling update, and for long after a wrong setting
    interval: 1m
    input_series:
      - series: 'coordination_lock_permits{job="shop", instance="shop-0", name="export"}'
        values: '5x4 8x45'
      - series: 'coordination_lock_permits{job="shop", instance="shop-1", name="export"}'
        values: '5x24 8x25'
      - series: 'coordination_lock_permits{job="shop", instance="shop-0", name="import"}'
        values: '5x50'
      - series: 'coordination_lock_permits{job="shop", instance="shop-1", name="import"}'
        values: '3x40 5x9'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 24m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationPermitsDiffer", alertstate="firing", severity="warning", job="shop", name="import"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 43m
        exp_samples: []

  - name: requests to the store time out once, time out repeatedly, or are rejected
    interval: 15s
    input_series:
      - series: 'coordination_store_timeouts_total{job="shop", instance="shop-0"}'
        values: '0x4 3x75'
      - series: 'coordination_store_rejected_total{job="shop", instance="shop-0"}'
        values: '0x80'
      - series: 'coordination_store_timeouts_total{job="shop", instance="shop-1"}'
        values: '0+1x40 40x40'
      - series: 'coordination_store_rejected_total{job="shop", instance="shop-1"}'
        values: '0x80'
      - series: 'coordination_store_timeouts_total{job="shop", instance="shop-2"}'
        values: '0x80'
      - series: 'coordination_store_rejected_total{job="shop", instance="shop-2"}'
        values: '0+9x40 360x40'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationStoreOverloaded", alertstate="firing", severity="warning", job="shop", instance="shop-1"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationStoreOverloaded", alertstate="firing", severity="warning", job="shop", instance="shop-2"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples: []

  - name: operations time out in the queue, and cancelled operations fire no alert
    interval: 15s
    input_series:
      - series: 'coordination_operation_unstarted_total{job="shop", instance="shop-0", executor="operations", outcome="expired"}'
        values: '0x20 2x60'
      - series: 'coordination_operation_unstarted_total{job="shop", instance="shop-1", executor="operations", outcome="cancelled"}'
        values: '0+1x80'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationOperationsExpired", alertstate="firing", severity="warning", job="shop", instance="shop-0", executor="operations"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples: []

  - name: two instances cannot read their tables, and a third has just started
    interval: 15s
    input_series:
      - series: 'coordination_operation_durable_open{job="shop", instance="shop-0"}'
        values: '2x7 NaN+0x40 2x20'
      - series: 'coordination_messages_backlog{job="shop", instance="shop-1", topic="sales", listener="shipping"}'
        values: '9x7 NaN+0x40 9x20'
      - series: 'coordination_operation_durable_open{job="shop", instance="shop-2"}'
        values: 'NaN 2x68'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="CoordinationTablesUnreadable", alertstate="firing", severity="warning", job="shop", instance="shop-0"}'
            value: 1
          - labels: 'ALERTS{alertname="CoordinationTablesUnreadable", alertstate="firing", severity="warning", job="shop", instance="shop-1"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples: []
