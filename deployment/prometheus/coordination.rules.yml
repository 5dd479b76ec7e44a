# Alerts for the coordination starter. The annotation "runbook" links each alert to its section in docs/production/runbook.md.
#
# All instances of one application must have the same label "job". Scrape at least once a minute.
# "critical": something is failing now. "warning": something needs cleanup, or is about to fail.
groups:
  - name: coordination-locks
    rules:
      - alert: CoordinationLocksUnavailable
        # A single failure, such as during a shutdown, leaves the range before the alert fires.
        expr: sum by (job, instance) (increase(coordination_lock_acquire_seconds_count{outcome="failed"}[3m])) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} cannot acquire locks'
          description: >-
            Check "coordination" in /actuator/health of the instance. Usually too few voters are up, or the database or Redis is unreachable.
            Locks work again without a restart once the store is back.
          runbook: docs/production/runbook.md#coordinationlocksunavailable

      - alert: CoordinationLockStuck
        # Without links between the instances, followers wait for the lock of the leader all the time.
        expr: |
          sum by (job, name) (max_over_time(coordination_lock_waiting{name!~"leader|election"}[3m])) > 0
            and sum by (job, name) (increase(coordination_lock_acquire_seconds_count{outcome="acquired"}[3m])) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The lock "{{ $labels.name }}" of {{ $labels.job }} has waiters, but has not been acquired for 5 minutes'
          description: >-
            /actuator/coordinationpage shows the holder and its thread. Take a thread dump of that instance. The lease expires after its
            maximum hold.
          runbook: docs/production/runbook.md#coordinationlockstuck

      - alert: CoordinationLeaseLost
        expr: sum by (job, instance, name) (increase(coordination_lock_lost_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} lost a lease of the lock "{{ $labels.name }}" while holding it'
          description: >-
            The history in /actuator/coordination?name={{ $labels.name }} has the reason: "expired" (renewal failed), "maximum-hold" (the work took too
            long), "taken" or "revoked". Check the data that the holder wrote, unless its writes check the fencing token.
          runbook: docs/production/runbook.md#coordinationleaselost

      - alert: CoordinationLockContended
        # The mean wait of recent callers. The minimum of 10 acquisitions leaves out stuck and rarely used locks.
        expr: |
          sum by (job, name) (rate(coordination_lock_acquire_seconds_sum{outcome=~"acquired|busy"}[5m]))
              / sum by (job, name) (rate(coordination_lock_acquire_seconds_count{outcome=~"acquired|busy"}[5m])) > 1
            and sum by (job, name) (increase(coordination_lock_acquire_seconds_count{outcome="acquired"}[5m])) >= 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Callers of {{ $labels.job }} wait {{ $value | humanizeDuration }} on average for the lock "{{ $labels.name }}"'
          description: >-
            Shorten the work under the lock, use a finer key, or raise its permits. If the lock is meant to throttle its callers, exclude its
            name in this rule.
          runbook: docs/production/runbook.md#coordinationlockcontended

      - alert: CoordinationDeadlock
        expr: sum by (job, name) (increase(coordination_lock_deadlocks_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'A request for the lock "{{ $labels.name }}" of {{ $labels.job }} was refused to break a deadlock'
          description: >-
            The warning in the log shows which threads held and requested which locks. Acquire these locks in one call, or in the same order
            everywhere.
          runbook: docs/production/runbook.md#coordinationdeadlock

      - alert: CoordinationPermitsDiffer
        # Different limits are expected during a rolling update.
        expr: max by (job, name) (coordination_lock_permits) > min by (job, name) (coordination_lock_permits)
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'Instances of {{ $labels.job }} use different permits for the lock "{{ $labels.name }}", so up to {{ $value }} callers can hold it'
          description: >-
            Finish the rolling update, or give all instances the same setting. If the code passes different limits on purpose, exclude the
            name in this rule.
          runbook: docs/production/runbook.md#coordinationpermitsdiffer

      - alert: CoordinationStoreOverloaded
        expr: |
          sum by (job, instance) (increase(coordination_store_timeouts_total[3m]))
            + sum by (job, instance) (increase(coordination_store_rejected_total[3m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Requests from {{ $labels.instance }} of {{ $labels.job }} to the database or Redis time out or are rejected'
          description: >-
            Leases may be lost next. Check the load and the latency of the store, and the network. coordination_store_waiting shows the queued
            requests.
          runbook: docs/production/runbook.md#coordinationstoreoverloaded

  - name: coordination-operations
    rules:
      - alert: CoordinationQueueFull
        expr: |
          sum by (job, instance, executor) (increase(coordination_operation_rejected_total{reason="queue_full"}[5m]))
            + sum by (job, instance, executor) (increase(coordination_operation_unstarted_total{outcome="evicted"}[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} rejects operations: the queue of "{{ $labels.executor }}" is full'
          description: >-
            The section "operations" of /actuator/coordination shows the running operations and their durations. Speed up the slow ones, or
            raise coordination.operations.concurrency. A longer queue only helps with bursts.
          runbook: docs/production/runbook.md#coordinationqueuefull

      - alert: CoordinationOperationsExpired
        expr: sum by (job, instance, executor) (increase(coordination_operation_unstarted_total{outcome="expired"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Operations on {{ $labels.instance }} of {{ $labels.job }} timed out in the queue of "{{ $labels.executor }}", and never ran'
          description: >-
            "times" in the section "operations" of /actuator/coordination shows the slow operations. Raise
            coordination.operations.concurrency, use a finer key, or raise the queue timeout.
          runbook: docs/production/runbook.md#coordinationoperationsexpired

      - alert: CoordinationOperationsStalled
        expr: sum by (job, instance, executor) (increase(coordination_operation_stalled_total[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: 'The executor "{{ $labels.executor }}" on {{ $labels.instance }} of {{ $labels.job }} has queued operations, but makes no progress'
          description: >-
            The section "operations" of /actuator/coordination lists the running operations and their threads. Take a thread dump. They
            usually wait for a lock, a connection, another service, or an operation that is queued behind them.
          runbook: docs/production/runbook.md#coordinationoperationsstalled

      - alert: CoordinationOperationAbandoned
        expr: max by (job, instance, executor) (coordination_operation_abandoned) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A cancelled operation is still running on {{ $labels.instance }} of {{ $labels.job }}, and occupies a slot of "{{ $labels.executor }}"'
          description: >-
            Its code ignores the interrupt. The section "operations" of /actuator/coordination names its thread, and a thread dump shows where
            it hangs. If it never returns, restart the instance.
          runbook: docs/production/runbook.md#coordinationoperationabandoned

      - alert: CoordinationRollbackFailed
        # The meter appears with the first rollback. increase() misses that first value, so "unless" adds it.
        expr: |
          sum by (job, name) (
            (
              coordination_operation_rollback_seconds_count{outcome!="success"}
                unless coordination_operation_rollback_seconds_count{outcome!="success"} offset 10m
            )
            or increase(coordination_operation_rollback_seconds_count{outcome!="success"}[10m])
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: 'The rollback of an operation "{{ $labels.name }}" of {{ $labels.job }} failed'
          description: >-
            The log of the instance has the id and the exception. Fix the cause. The rollback of a durable operation is retried automatically.
            Retry any other rollback on /actuator/coordinationpage, or undo the work manually.
          runbook: docs/production/runbook.md#coordinationrollbackfailed

      - alert: CoordinationRollbackStuck
        # All instances report the same figures. Unknown operations count as stuck, and have their own alert.
        expr: max by (job) (coordination_operation_durable_stuck - coordination_operation_durable_unknown) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} durable operations of {{ $labels.job }} could not be undone, and block their ids and locks'
          description: >-
            /actuator/coordinationpage shows each operation with its problem. Fix the cause, then retry the rollback. Or undo the work
            manually, and mark the operation as resolved.
          runbook: docs/production/runbook.md#coordinationrollbackstuck

      - alert: CoordinationOperationUnknown
        # In a rolling update, an old instance may see an operation that only a new one can undo.
        expr: max by (job) (coordination_operation_durable_unknown) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} durable operations of {{ $labels.job }} wait for their rollback, and no running instance can read them'
          description: >-
            /actuator/coordinationpage lists them. Start a version that has their rollback, or add their names to formerNames. Or undo the
            work manually, and mark them as resolved.
          runbook: docs/production/runbook.md#coordinationoperationunknown

      - alert: CoordinationTablesUnreadable
        # These gauges are NaN while the database does not respond. NaN is the only value that is not equal to itself.
        expr: |
          count by (job, instance) (coordination_operation_durable_open != coordination_operation_durable_open)
            or count by (job, instance) (coordination_messages_backlog != coordination_messages_backlog)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} cannot read the tables of durable operations or durable messages'
          description: >-
            "problem" in the section "durableOperations" or "durable" of /actuator/coordination has the reason. Check the database, its
            connections and its tables. Until then, this instance cannot report stuck rollbacks, backlogs or dead letters.
          runbook: docs/production/runbook.md#coordinationtablesunreadable

  - name: coordination-jobs
    rules:
      - alert: CoordinationJobOverdue
        # An instance that has lost the store does not see the runs of the others, so all instances must agree.
        expr: min by (job, name) (coordination_job_overdue) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The scheduled job {{ $labels.name }} of {{ $labels.job }} is overdue'
          description: >-
            A tick was missed, or a run has exceeded its maximum hold. /actuator/coordinationpage shows the job and its history, and can run
            it now. Check the store, the lock of the job, and whether the scheduler has a free thread.
          runbook: docs/production/runbook.md#coordinationjoboverdue

      - alert: CoordinationJobFailing
        # An instance that has lost the store keeps an old count. It sees the job as overdue, and is left out.
        expr: max by (job, name) (coordination_job_failures and coordination_job_overdue == 0) >= 3
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The scheduled job {{ $labels.name }} of {{ $labels.job }} has failed {{ $value }} times in a row'
          description: >-
            /actuator/coordinationpage shows the instance and the exception of each run. The log of that instance has the stack trace. Fix the
            cause, then run the job on the dashboard, or wait for its next tick.
          runbook: docs/production/runbook.md#coordinationjobfailing

  - name: coordination-messages
    rules:
      - alert: CoordinationMessageNotHandled
        expr: |
          sum by (job, subscriber) (
            (coordination_messages_dead_letters_total unless coordination_messages_dead_letters_total offset 10m)
            or increase(coordination_messages_dead_letters_total[10m])
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: 'The listener "{{ $labels.subscriber }}" of {{ $labels.job }} failed to handle a message, which is now a dead letter'
          description: >-
            "deadLetters" in the section "messages" of /actuator/coordination has the message and the exception. Fix the cause, then redeliver
            the message.
          runbook: docs/production/runbook.md#coordinationmessagenothandled

      - alert: CoordinationDeadLettersStored
        # All instances report the same figures, so the rule takes the maximum and not the sum.
        expr: max by (job, topic, listener) (coordination_messages_dead_letters_stored) > 0
        labels:
          severity: warning
        annotations:
          summary: 'The listener "{{ $labels.listener }}" of {{ $labels.job }} has {{ $value }} stored dead letters of the topic "{{ $labels.topic }}"'
          description: >-
            They stay until an operator redelivers or discards them. /actuator/coordinationpage shows the messages and their failures.
          runbook: docs/production/runbook.md#coordinationdeadlettersstored

      - alert: CoordinationTimersLate
        expr: min by (job) (coordination_timers_overdue_seconds) > 30
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A timer of {{ $labels.job }} has been due for {{ $value | humanizeDuration }}, and has not fired'
          description: >-
            The dashboard lists the late timers. If it is one, look for an open transaction that has set or cancelled it. If there are many,
            check the database and the logs.
          runbook: docs/production/runbook.md#coordinationtimerslate

      - alert: CoordinationBacklogOld
        expr: max by (job, topic, listener) (coordination_messages_backlog_age_seconds) > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A message of the topic "{{ $labels.topic }}" has waited {{ $value | humanizeDuration }} for the listener "{{ $labels.listener }}" of {{ $labels.job }}'
          description: >-
            The section "durable" of /actuator/coordination names the instances that have the listener. If there is none, start one, or retire
            the listener. Otherwise the listener fails, hangs or is too slow.
          runbook: docs/production/runbook.md#coordinationbacklogold

      - alert: CoordinationMessagesSkipped
        # An instance that has just started skips earlier messages. That is expected.
        expr: |
          sum by (job, instance) (increase(coordination_messages_skipped_total[10m])) > 0
            and on (job, instance) time() - process_start_time_seconds > 900
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} missed messages from other instances'
          description: >-
            "skipped" in the section "messages" of /actuator/coordination names the sender and the messages. Data that this instance builds
            from messages, such as caches, may be stale. Reload it, or restart the instance.
          runbook: docs/production/runbook.md#coordinationmessagesskipped

      - alert: CoordinationMessagesHeldBack
        expr: max by (job, instance) (max_over_time(coordination_messages_held_back_longest_seconds[5m])) > 10
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} held back messages for {{ $value | humanizeDuration }} because an earlier message was missing'
          description: >-
            "heldBack" in the section "messages" of /actuator/coordination names the missing message and its sender. Check the links to that
            instance.
          runbook: docs/production/runbook.md#coordinationmessagesheldback

      - alert: CoordinationMessagesRefused
        expr: sum by (job, instance) (increase(coordination_messages_refused_total{reason="no_room"}[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} cannot publish: too many of its earlier messages are still unhandled'
          description: >-
            coordination_messages_behind shows which instance is lagging. On that instance, "subscribers" in the section "messages" of
            /actuator/coordination shows which listener is slow or fails.
          runbook: docs/production/runbook.md#coordinationmessagesrefused

  - name: coordination-election
    rules:
      - alert: CoordinationNoLeader
        expr: max by (job, group) (coordination_election_leader) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The group "{{ $labels.group }}" of {{ $labels.job }} has no leader, so its leader-only work does not run'
          description: >-
            The section "elections" of /actuator/coordination shows the candidates and the result of the last election. An election needs the
            store: a majority of the voters, the database or Redis.
          runbook: docs/production/runbook.md#coordinationnoleader

  - name: coordination-peers
    rules:
      - alert: CoordinationPeerGone
        # Without a link the round trip is NaN, the only value that is not equal to itself.
        # The meters of a discovered instance disappear when it leaves. If it stays registered, the next alert fires instead.
        expr: |
          count by (job, node) (coordination_peers_round_trip_seconds != coordination_peers_round_trip_seconds) > 0
            unless on (job, node) coordination_peers_unreachable > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.job }} is unreachable: {{ $value }} other instances have no link to it'
          description: >-
            If it is down, start it, because the failure of another voter may stop all locks. If it is running, read "problem" in the section
            "peers" of /actuator/coordination on the other instances.
          runbook: docs/production/runbook.md#coordinationpeergone

      - alert: CoordinationCopyUnreachable
        expr: count by (job, node) (coordination_peers_unreachable > 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.job }} is registered, but {{ $value }} other instances cannot reach it'
          description: >-
            These instances share locks, but have no link for messages. The log and the health of the other instances have the reason. Check
            coordination.peers.secret, the certificates, the network, and that the store can relay messages.
          runbook: docs/production/runbook.md#coordinationcopyunreachable

      - alert: CoordinationPeerSuspected
        expr: avg_over_time(coordination_peers_members{state="suspected"}[15m]) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} repeatedly gets no heartbeats from another instance'
          description: >-
            If several instances report this, the instance that they suspect is pausing: check its garbage collection, its CPU limit and its
            host. If only one instance reports it, check that instance and its network.
          runbook: docs/production/runbook.md#coordinationpeersuspected

      - alert: CoordinationVoteMissing
        expr: coordination_peers_vote{state!="ready"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The voter {{ $labels.instance }} of {{ $labels.job }} cannot vote: it is {{ $labels.state }}'
          description: >-
            "superseded": a newer instance has the same instance id, so stop one of the two. "recovering": the voter has just started, or its host
            was suspended. That ends shortly after coordination.peers.grant, so check whether it happens repeatedly.
          runbook: docs/production/runbook.md#coordinationvotemissing

      - alert: CoordinationLinksRefused
        expr: sum by (job, instance, cause) (increase(coordination_peers_refused_total[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} keeps refusing links or their messages: {{ $labels.cause }}'
          description: >-
            The log of the instance names the remote address and the reason. It is either an instance with different settings (secret,
            cluster, instance id, clock), or an unrelated client.
          runbook: docs/production/runbook.md#coordinationlinksrefused
