# What goes wrong with coordination, and what to do: docs/operating.md has a section for each alert, which the annotation "runbook" names.
#
# All instances of one application are taken to have the same label "job". Scrape once a minute or more often.
# "critical": it does not work for somebody now. "warning": something is left to look after, or about to go wrong.
groups:
  - name: coordination-locks
    rules:
      - alert: CoordinationLocksUnavailable
        # One that failed, such as at the end of an instance, is out of the range before this has held for long enough.
        expr: sum by (job, instance) (increase(coordination_lock_acquire_seconds_count{outcome="failed"}[3m])) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} gets no locks: what arbitrates does not answer it'
          description: >-
            Look at "coordination" in /actuator/health of the instance: too few voters are up, or the database or Redis is out of reach. Bring
            it back. Locks work again by themselves.
          runbook: docs/operating.md#coordinationlocksunavailable

      - alert: CoordinationLockStuck
        # Where instances do not know each other, those that do not lead wait for the lock of the leader all the time.
        expr: |
          sum by (job, name) (max_over_time(coordination_lock_waiting{name!~"leader|election"}[3m])) > 0
            and sum by (job, name) (increase(coordination_lock_acquire_seconds_count{outcome="acquired"}[3m])) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Callers of {{ $labels.job }} wait for the lock "{{ $labels.name }}", and nobody has got it for 5 minutes'
          description: >-
            /actuator/coordination?name={{ $labels.name }} says who holds it, since when, and in which thread. Take a thread dump there. The lease
            ends by itself after its maximum hold.
          runbook: docs/operating.md#coordinationlockstuck

      - alert: CoordinationLeaseLost
        expr: sum by (job, instance, name) (increase(coordination_lock_lost_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} lost a lease of the lock "{{ $labels.name }}" while it worked under it'
          description: >-
            The history in /actuator/coordination?name={{ $labels.name }} says why: "expired" (it could not renew), "maximum-hold" (it took too
            long) or "taken". Check the data of that work, unless its writes carry the fencing token.
          runbook: docs/operating.md#coordinationleaselost

  - name: coordination-operations
    rules:
      - alert: CoordinationQueueFull
        expr: |
          sum by (job, instance, executor) (increase(coordination_operation_rejected_total{reason="queue_full"}[5m]))
            + sum by (job, instance, executor) (increase(coordination_operation_unstarted_total{outcome="evicted"}[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} turns operations away: the queue of "{{ $labels.executor }}" is full'
          description: >-
            The section "operations" of /actuator/coordination says what runs, for how long, and what takes long on the whole. Make that faster,
            or raise coordination.operations.concurrency. A longer queue helps against bursts only.
          runbook: docs/operating.md#coordinationqueuefull

      - alert: CoordinationOperationsStalled
        expr: sum by (job, instance, executor) (increase(coordination_operation_stalled_total[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: 'Operations wait at {{ $labels.instance }} of {{ $labels.job }}, and nothing moves in "{{ $labels.executor }}"'
          description: >-
            The section "operations" of /actuator/coordination says what runs and in which thread. Take a thread dump. What runs waits for
            something: a lock, a connection, another service, or an operation behind it in the queue.
          runbook: docs/operating.md#coordinationoperationsstalled

      - alert: CoordinationOperationAbandoned
        expr: max by (job, instance, executor) (coordination_operation_abandoned) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'An operation at {{ $labels.instance }} of {{ $labels.job }} was to end and does not: it keeps its turn in "{{ $labels.executor }}"'
          description: >-
            Its code ignores the interrupt. The section "operations" of /actuator/coordination names its thread; a thread dump says where it is.
            Only a restart of the instance ends it.
          runbook: docs/operating.md#coordinationoperationabandoned

      - alert: CoordinationRollbackFailed
        # The meter of an operation comes with its first rollback: "unless" counts what a meter begins with.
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
          summary: 'An operation "{{ $labels.name }}" of {{ $labels.job }} failed, and what it had done was not undone'
          description: >-
            The log of the instance has its id and the failure. Correct the cause. The rollback of a durable operation is then repeated
            automatically. Repeat any other on /actuator/coordinationpage, or undo the work by hand.
          runbook: docs/operating.md#coordinationrollbackfailed

      - alert: CoordinationRollbackStuck
        # All instances report the same figures. Unknown operations count as stuck, and have the next alert.
        expr: max by (job) (coordination_operation_durable_stuck - coordination_operation_durable_unknown) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} durable operations of {{ $labels.job }} could not be undone, and block their ids and locks'
          description: >-
            /actuator/coordinationpage shows each one with its problem. Correct the cause, then retry the rollback. Or undo the work by hand,
            and mark the operation as resolved.
          runbook: docs/operating.md#coordinationrollbackstuck

      - alert: CoordinationOperationUnknown
        # In a rolling update, an old instance may see an operation that only a new one can undo.
        expr: max by (job) (coordination_operation_durable_unknown) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} durable operations of {{ $labels.job }} wait for their rollback, and no running instance can read them'
          description: >-
            /actuator/coordinationpage names them. Start a version that has their rollback, or add their names to formerNames. Or undo the
            work by hand, and mark them as resolved.
          runbook: docs/operating.md#coordinationoperationunknown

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
            A tick has had no run, or a run has exceeded its maximum hold. /actuator/coordinationpage shows the job and its history, and can
            run it now. Check the store, the lock of the job, and whether the scheduler has a free thread.
          runbook: docs/operating.md#coordinationjoboverdue

      - alert: CoordinationJobFailing
        # An instance that has lost the store keeps an old count. It sees the job as overdue, and is left out.
        expr: max by (job, name) (coordination_job_failures and coordination_job_overdue == 0) >= 3
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The scheduled job {{ $labels.name }} of {{ $labels.job }} has failed {{ $value }} times in a row'
          description: >-
            /actuator/coordinationpage shows the instance and the exception of each run. The log of that instance has the stack. Correct the
            cause, then run the job on the page, or wait for its next tick.
          runbook: docs/operating.md#coordinationjobfailing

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
          summary: 'The subscriber "{{ $labels.subscriber }}" of {{ $labels.job }} could not handle a message, and went on without it'
          description: >-
            "deadLetters" in the section "messages" of /actuator/coordination has the message and the failure. Correct the cause, then give the
            message again.
          runbook: docs/operating.md#coordinationmessagenothandled

      - alert: CoordinationDeadLettersStored
        # All instances report the same figures, so the rule takes the maximum and not the sum.
        expr: max by (job, topic, listener) (coordination_messages_dead_letters_stored) > 0
        labels:
          severity: warning
        annotations:
          summary: 'The listener "{{ $labels.listener }}" of {{ $labels.job }} has {{ $value }} stored dead letters of the topic "{{ $labels.topic }}"'
          description: >-
            They stay until an operator redelivers or discards them. /actuator/coordinationpage shows the messages and their failures.
          runbook: docs/operating.md#coordinationdeadlettersstored

      - alert: CoordinationBacklogOld
        expr: max by (job, topic, listener) (coordination_messages_backlog_age_seconds) > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A message of the topic "{{ $labels.topic }}" has waited {{ $value | humanizeDuration }} for the listener "{{ $labels.listener }}" of {{ $labels.job }}'
          description: >-
            The section "durable" of /actuator/coordination names the instances that have the listener. If there is none, start one, or retire
            the listener. Otherwise it fails, hangs or is too slow.
          runbook: docs/operating.md#coordinationbacklogold

      - alert: CoordinationMessagesSkipped
        # One that has just started was not given what others published before. That is no news.
        expr: |
          sum by (job, instance) (increase(coordination_messages_skipped_total[10m])) > 0
            and on (job, instance) time() - process_start_time_seconds > 900
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} was not given messages that others had published'
          description: >-
            "skipped" in the section "messages" of /actuator/coordination names the sender and the messages. What this instance keeps in memory
            may be out of date: load it anew, or restart the instance.
          runbook: docs/operating.md#coordinationmessagesskipped

      - alert: CoordinationMessagesHeldBack
        expr: max by (job, instance) (max_over_time(coordination_messages_held_back_longest_seconds[5m])) > 10
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} held back messages for {{ $value | humanizeDuration }}: an earlier one did not come'
          description: >-
            "heldBack" in the section "messages" of /actuator/coordination says which message is missing and who sent it. Look at the links to that
            instance.
          runbook: docs/operating.md#coordinationmessagesheldback

      - alert: CoordinationMessagesRefused
        expr: sum by (job, instance) (increase(coordination_messages_refused_total{reason="no_room"}[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} could not publish: others have not handled what it published before'
          description: >-
            coordination_messages_behind says which instance is behind. "subscribers" in the section "messages" of its /actuator/coordination
            says whose handler is slow or fails.
          runbook: docs/operating.md#coordinationmessagesrefused

  - name: coordination-election
    rules:
      - alert: CoordinationNoLeader
        expr: max by (job, group) (coordination_election_leader) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The group "{{ $labels.group }}" of {{ $labels.job }} has no leader: its work is not done'
          description: >-
            The section "elections" of /actuator/coordination says who may lead and how the last election ended. Without a majority of voters, or
            with the database or Redis out of reach, nobody can lead.
          runbook: docs/operating.md#coordinationnoleader

  - name: coordination-peers
    rules:
      - alert: CoordinationPeerGone
        # Without a link there is no round trip, and the meter says NaN: the only value that is not equal to itself.
        # A copy that leaves takes its meters with it. One that stays registered has the next alert.
        expr: |
          count by (job, node) (coordination_peers_round_trip_seconds != coordination_peers_round_trip_seconds) > 0
            unless on (job, node) coordination_peers_unreachable > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.job }} is gone: {{ $value }} of the other instances have no link to it'
          description: >-
            If it does not run, start it: with one more voter down there may be no locks. If it runs, "problem" in the section "peers" of
            /actuator/coordination of the others says why they do not reach it.
          runbook: docs/operating.md#coordinationpeergone

      - alert: CoordinationCopyUnreachable
        expr: count by (job, node) (coordination_peers_unreachable > 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.job }} is registered, but {{ $value }} of the other copies cannot reach it'
          description: >-
            These copies share locks, but have no link for messages. The log and the health of the others have the reason. Check
            coordination.peers.secret, the certificates, the network between the copies, and that the store carries messages.
          runbook: docs/operating.md#coordinationcopyunreachable

      - alert: CoordinationPeerSuspected
        expr: avg_over_time(coordination_peers_members{state="suspected"}[15m]) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} hears nothing of others for seconds, again and again'
          description: >-
            If several instances say so, one of those they are linked to stands still: look at its garbage collection, its share of the
            processors, and its machine. If one alone does, it is that one, or its network.
          runbook: docs/operating.md#coordinationpeersuspected

      - alert: CoordinationVoteMissing
        expr: coordination_peers_vote{state!="ready"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The vote of {{ $labels.instance }} of {{ $labels.job }} does not count: it is {{ $labels.state }}'
          description: >-
            "superseded": a newer process has the same node id; stop one of the two. "recovering" ends by itself, a little more than
            coordination.peers.grant after a start, or after its machine was suspended: look whether that happens again and again.
          runbook: docs/operating.md#coordinationvotemissing

      - alert: CoordinationLinksRefused
        expr: sum by (job, instance, cause) (increase(coordination_peers_refused_total[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} goes on refusing links, or what comes over them: {{ $labels.cause }}'
          description: >-
            The log of the instance says who it was and what was wrong. It is an instance with other settings (secret, cluster, node id, clock), or
            somebody who has no business there.
          runbook: docs/operating.md#coordinationlinksrefused
