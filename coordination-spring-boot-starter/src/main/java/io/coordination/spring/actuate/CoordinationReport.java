package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.lock.EndedLease;
import io.coordination.lock.Holder;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The response of the endpoint. Its JSON is API: fields are added, but never removed or renamed. A process is written as its node id and incarnation. Tokens, terms
 * and election numbers are strings, as JavaScript numbers lack the precision. The key of a lock is empty if it has none. A failure is a class and a message,
 * shortened.
 *
 * @param scope which instances share the locks
 * @param totals over all locks, even if the limit omits rows
 * @param waiting locks that this instance waits for and does not hold
 * @param history ended leases, latest first
 * @param peers absent if no other instances are listed
 * @param operations absent without an executor, or with several
 * @param messages absent without a synchronizer, or with several
 * @param states of the state managers that are beans
 * @param connections of all instances, those of this one first
 * @param elections absent without a coordinator, or with several
 * @param permits locks with several permits that this instance holds or waits for; absent if there is none
 * @param durable the listeners of durable topics in the whole application; absent without a durable topic
 * @param durableOperations absent until a durable operation is registered
 * @param scheduledJobs absent if this instance has none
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

    /** A report without permits, durable listeners, durable operations and jobs. */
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
     * @param atRisk leases held now whose last renewal failed
     * @param ended since the start, lost leases included
     */
    public record Totals(int held, int waiting, int atRisk, long ended, long lost) {}

    /** The holder of a lease. */
    public record HolderRow(String process, String thread) {

        static HolderRow of(Holder holder) {
            return new HolderRow(holder.process().toString(), holder.thread());
        }
    }

    /**
     * A lease held now.
     *
     * @param remaining until it expires, unless it is renewed
     */
    public record HeldRow(
            String name,
            String key,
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
            String name, String key, int waiting, @Nullable String heldBy) {

        static WaitingRow of(LockStatus status) {
            return new WaitingRow(
                    status.resource().name(), status.resource().key(), status.waiting(), status.heldElsewhere());
        }
    }

    /**
     * A lock with several permits. Each held permit also has a {@link HeldRow}.
     *
     * @param permits of all instances together
     * @param held by this instance
     */
    public record PermitsRow(String name, String key, int permits, int held, int waiting) {

        static PermitsRow of(PermitStatus status) {
            return new PermitsRow(
                    status.lock().name(), status.lock().key(), status.limit(), status.held(), status.waiting());
        }
    }

    /**
     * A lease that ended.
     *
     * @param end {@code released}, or why it was lost
     */
    public record EndedRow(
            String name,
            String key,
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
