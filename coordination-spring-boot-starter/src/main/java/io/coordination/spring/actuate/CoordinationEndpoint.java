package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockStatus;
import io.coordination.spring.actuate.CoordinationReport.EndedRow;
import io.coordination.spring.actuate.CoordinationReport.HeldRow;
import io.coordination.spring.actuate.CoordinationReport.PermitsRow;
import io.coordination.spring.actuate.CoordinationReport.Totals;
import io.coordination.spring.actuate.CoordinationReport.WaitingRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.ReportSections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * A read-only endpoint that shows the locks, operations, messages, states, elections and jobs of this instance, and the
 * durable listeners and durable operations of the application.
 */
@Endpoint(id = "coordination", defaultAccess = Access.READ_ONLY)
public final class CoordinationEndpoint {

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1000;

    private final CoordinationNode node;
    private final DistributedLockManager locks;
    private final LockHistory history;
    private final DataFilter filter;
    private final Supplier<ReportSections> sections;

    /** Creates an endpoint that does not report durable listeners, durable operations or jobs. */
    public CoordinationEndpoint(
            CoordinationNode node,
            DistributedLockManager locks,
            LockHistory history,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator,
            @Nullable StatesView states) {
        this(node, locks, history, peers, operations, messages, coordinator, states, null, null, null);
    }

    public CoordinationEndpoint(
            CoordinationNode node,
            DistributedLockManager locks,
            LockHistory history,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator,
            @Nullable StatesView states,
            @Nullable DurableView durable,
            @Nullable JournalView journal,
            @Nullable JobsView jobs) {
        this(
                node,
                locks,
                history,
                DataFilter.SHOW,
                () -> new ReportSections(peers, operations, messages, coordinator, states, durable, journal, jobs));
    }

    /**
     * Creates an endpoint whose sections appear when their features are first used.
     *
     * @hidden
     */
    @Internal
    public CoordinationEndpoint(
            CoordinationNode node,
            DistributedLockManager locks,
            LockHistory history,
            DataFilter filter,
            Supplier<ReportSections> sections) {
        this.node = node;
        this.locks = locks;
        this.history = history;
        this.filter = filter;
        this.sections = sections;
    }

    /**
     * @param name restricts the report to locks, operations, topics, subscribers, groups, states, connections and jobs
     *     with this name; null for all
     * @param limit the maximum number of rows of each kind, from 1 to {@value #MAX_LIMIT}; null for
     *     {@value #DEFAULT_LIMIT}
     */
    @ReadOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public CoordinationReport report(
            @org.springframework.lang.Nullable @Nullable String name,
            @org.springframework.lang.Nullable @Nullable Integer limit) {
        int maxRows = validateLimit(limit);
        List<LockStatus> statuses = locks.locks();
        LockTotals totals = LockTotals.of(statuses);
        List<LockStatus> selected = statuses.stream()
                .filter(lock -> name == null || lock.resource().name().equals(name))
                .toList();
        ReportSections used = sections.get();
        return filter.apply(new CoordinationReport(
                node.id(),
                node.scope(),
                node.store(),
                new Totals(totals.held(), totals.waiting(), totals.atRisk(), history.ended(), history.lost()),
                held(selected.stream(), maxRows),
                waiting(selected.stream(), maxRows),
                ended(name, maxRows),
                used.peers() == null ? null : used.peers().report(),
                used.operations() == null ? null : used.operations().report(name, maxRows),
                used.messages() == null ? null : used.messages().report(name, maxRows),
                used.coordinator() == null ? null : elections(used.coordinator(), name, maxRows),
                used.states() == null ? null : used.states().states(name, maxRows),
                used.states() == null ? null : used.states().connections(name, maxRows),
                permits(name, maxRows),
                used.durable() == null ? null : used.durable().report(name, maxRows),
                used.journal() == null ? null : used.journal().report(name, maxRows),
                used.jobs() == null ? null : used.jobs().report(name, maxRows)));
    }

    /** Validates the {@code limit} parameter of a request and returns the maximum number of rows. */
    static int validateLimit(@Nullable Integer limit) {
        int maxRows = limit == null ? DEFAULT_LIMIT : limit;
        if (maxRows < 1 || maxRows > MAX_LIMIT) {
            String reason = "limit must be from 1 to " + MAX_LIMIT + ", but was " + maxRows + ".";
            throw new InvalidEndpointRequestException(reason, reason);
        }
        return maxRows;
    }

    private @Nullable List<PermitsRow> permits(@Nullable String name, int maxRows) {
        List<PermitsRow> rows = locks.permits().stream()
                .map(PermitsRow::of)
                .filter(row -> name == null || row.name().equals(name))
                .sorted(Comparator.comparing(PermitsRow::name).thenComparing(PermitsRow::key))
                .limit(maxRows)
                .toList();
        return rows.isEmpty() ? null : rows;
    }

    private static List<ElectionRow> elections(InstanceCoordinator coordinator, @Nullable String name, int maxRows) {
        return coordinator.groups().stream()
                .filter(group -> name == null || group.group().equals(name))
                .limit(maxRows)
                .map(ElectionRow::of)
                .toList();
    }

    private static List<HeldRow> held(Stream<LockStatus> locks, int maxRows) {
        return locks.filter(lock -> lock.held() != null)
                .map(HeldRow::of)
                .sorted(Comparator.comparing(HeldRow::since)
                        .thenComparing(HeldRow::name)
                        .thenComparing(HeldRow::key))
                .limit(maxRows)
                .toList();
    }

    private static List<WaitingRow> waiting(Stream<LockStatus> locks, int maxRows) {
        return locks.filter(lock -> lock.held() == null && lock.waiting() > 0)
                .map(WaitingRow::of)
                .sorted(Comparator.comparing(WaitingRow::name).thenComparing(WaitingRow::key))
                .limit(maxRows)
                .toList();
    }

    private List<EndedRow> ended(@Nullable String name, int maxRows) {
        return history.newestFirst().stream()
                .filter(lease -> name == null || lease.resource().name().equals(name))
                .limit(maxRows)
                .map(EndedRow::of)
                .toList();
    }
}
