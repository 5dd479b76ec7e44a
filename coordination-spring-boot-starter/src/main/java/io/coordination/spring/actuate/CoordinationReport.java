package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.lock.EndedLease;
import io.coordination.lock.Holder;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The response of the endpoint. Its JSON is public API: fields may be added, but are never removed or renamed. A
 * process is written as its node id and incarnation. Tokens, terms and election numbers are strings, because JavaScript
 * numbers lack the precision. The key of a lock without a key is empty. A failure is written as the exception class and
 * message, truncated if necessary. The section of a feature is absent until it is used.
 *
 * @param scope describes which instances share the locks
 * @param totals the counts over all locks, including rows that the limit omits
 * @param waiting the locks that this instance is waiting for and does not hold
 * @param history the leases that have ended, newest first
 * @param peers absent if no other instances are listed
 * @param operations absent unless there is exactly one executor
 * @param messages absent unless there is exactly one synchronizer
 * @param states the states of the state manager beans
 * @param connections the connections of all instances, starting with those of this instance
 * @param elections absent unless there is exactly one coordinator
 * @param permits the locks with several permits that this instance holds or is waiting for; absent if there are none
 * @param durable the listeners of durable topics in the whole application; absent if there is no durable topic
 * @param durableOperations absent until a durable operation is registered
 * @param scheduledJobs absent if this instance has no jobs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CoordinationReport(
        String node,
        String scope,
        String store,
        Totals totals,
        List<HeldRow> held,
        List<WaitingRow> waiting,
        List<EndedRow> history,
        @Nullable PeerReport peers,
        @Nullable OperationsReport operations,
        @Nullable MessagesReport messages,
        @Nullable List<ElectionRow> elections,
        @Nullable List<StateRow> states,
        @Nullable List<ConnectionRow> connections,
        @Nullable List<PermitsRow> permits,
        @Nullable DurableReport durable,
        @Nullable JournalReport durableOperations,
        @Nullable JobsReport scheduledJobs) {

    /** Creates a report without permits, durable listeners, durable operations or jobs. */
    public CoordinationReport(
            String node,
            String scope,
            String store,
            Totals totals,
            List<HeldRow> held,
            List<WaitingRow> waiting,
            List<EndedRow> history,
            @Nullable PeerReport peers,
            @Nullable OperationsReport operations,
            @Nullable MessagesReport messages,
            @Nullable List<ElectionRow> elections,
            @Nullable List<StateRow> states,
            @Nullable List<ConnectionRow> connections) {
        this(
                node,
                scope,
                store,
                totals,
                held,
                waiting,
                history,
                peers,
                operations,
                messages,
                elections,
                states,
                connections,
                null,
                null,
                null,
                null);
    }

    /**
     * Counts over all locks of this instance.
     *
     * @param atRisk the number of currently held leases whose last renewal failed
     * @param ended the number of leases that have ended since startup, including lost leases
     */
    public record Totals(int held, int waiting, int atRisk, long ended, long lost) {}

    /** The holder of a lease. */
    public record HolderRow(String process, String thread) {

        static HolderRow of(Holder holder) {
            return new HolderRow(holder.process().toString(), holder.thread());
        }
    }

    /**
     * A currently held lease.
     *
     * @param remaining the time until the lease expires unless it is renewed
     */
    public record HeldRow(
            String name,
            @ApplicationData String key,
            HolderRow holder,
            String token,
            String state,
            @IsoText Instant since,
            @IsoText Duration heldFor,
            @IsoText Duration remaining,
            int waiting) {

        static HeldRow of(LockStatus status) {
            LockStatus.Held held = Objects.requireNonNull(status.held());
            return new HeldRow(
                    status.resource().name(),
                    status.resource().key(),
                    HolderRow.of(held.holder()),
                    held.token().toString(),
                    ReportText.of(held.state()),
                    held.since(),
                    held.heldFor(),
                    held.remaining(),
                    status.waiting());
        }
    }

    /**
     * A lock that this instance waits for and does not hold.
     *
     * @param heldBy absent if the store does not report the holder
     */
    public record WaitingRow(
            String name,
            @ApplicationData String key,
            int waiting,
            @Nullable String heldBy) {

        static WaitingRow of(LockStatus status) {
            return new WaitingRow(
                    status.resource().name(), status.resource().key(), status.waiting(), status.heldElsewhere());
        }
    }

    /**
     * A lock with several permits. Each held permit also has a {@link HeldRow}.
     *
     * @param permits the number of permits shared by all instances
     * @param held the number of permits held by this instance
     */
    public record PermitsRow(String name, @ApplicationData String key, int permits, int held, int waiting) {

        static PermitsRow of(PermitStatus status) {
            return new PermitsRow(
                    status.lock().name(), status.lock().key(), status.limit(), status.held(), status.waiting());
        }
    }

    /**
     * A lease that has ended.
     *
     * @param end {@code released}, or the reason why the lease was lost
     */
    public record EndedRow(
            String name,
            @ApplicationData String key,
            HolderRow holder,
            String token,
            @IsoText Instant since,
            @IsoText Duration heldFor,
            String end) {

        static EndedRow of(EndedLease lease) {
            return new EndedRow(
                    lease.resource().name(),
                    lease.resource().key(),
                    HolderRow.of(lease.holder()),
                    lease.token().toString(),
                    lease.since(),
                    lease.heldFor(),
                    lease.loss() == null ? "released" : ReportText.of(lease.loss()));
        }
    }
}
