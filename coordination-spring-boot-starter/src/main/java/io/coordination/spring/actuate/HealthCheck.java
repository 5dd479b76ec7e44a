package io.coordination.spring.actuate;

import io.coordination.channel.Member;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.spring.actuate.Diagnosis.Finding;
import io.coordination.spring.actuate.Diagnosis.Status;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.ReportText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link Diagnosis} into a health status with details. It uses no Spring Boot types, because they differ
 * between Spring Boot 3 and 4.
 */
record HealthCheck(Supplier<Diagnosis> diagnoses, DataFilter filter) {

    static final String FAILURE_MESSAGE = "The coordination health check failed";

    private static final int MAX_FINDINGS_PER_REMEDY = 3;

    /** @param status the code of a Spring Boot health status */
    record Result(String status, Map<String, Object> details) {}

    Result run() {
        Diagnosis diagnosis = diagnoses.get();
        LockTotals totals = LockTotals.of(diagnosis.locks().locks());
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", diagnosis.node().id());
        details.put("scope", diagnosis.node().scope());
        details.put("store", diagnosis.node().store());
        details.put("held", totals.held());
        details.put("waiting", totals.waiting());
        details.put("atRisk", totals.atRisk());
        List<String> problems = new ArrayList<>();
        ThreadedLeaseStore store = diagnosis.store();
        // Queries the store, so it is not part of Diagnosis, which must read only in-memory state.
        // This call may be the first to detect a store failure, so it must precede the diagnosis.
        String storeWarning = store == null ? null : store.warning();
        if (storeWarning != null) {
            problems.add(storeWarning);
        }
        addFenceWarnings(diagnosis.fenceWaits(), problems);
        List<Finding> findings = diagnosis.findings(totals);
        problems.addAll(describe(findings, filter));
        // Their causes have passed the filter
        problems.addAll(describe(diagnosis.workProblems().get(), DataFilter.SHOW));
        Throwable storeProblem = store == null ? null : store.problem();
        if (storeProblem != null) {
            details.put("storeProblem", filter.failure(storeProblem));
        }
        diagnosis.probeUnavailableStore();
        addOperations(diagnosis.operations(), details, problems);
        if (diagnosis.messages() != null) {
            details.put("messages", diagnosis.messages().describeState());
        }
        addLeaders(diagnosis.coordinator(), details);
        addPeers(diagnosis.peers(), details);
        if (!problems.isEmpty()) {
            details.put("problems", problems);
        }
        Status worst = findings.stream()
                .map(Finding::status)
                .max(Comparator.naturalOrder())
                .orElse(Status.UP);
        return new Result(worst.name(), details);
    }

    /** Combines findings with the same remedy into one message. */
    private static List<String> describe(List<Finding> findings, DataFilter filter) {
        Map<String, List<Finding>> byRemedy = findings.stream()
                .collect(Collectors.groupingBy(Finding::remedy, LinkedHashMap::new, Collectors.toList()));
        return byRemedy.entrySet().stream()
                .map(group -> group.getValue().stream()
                        .limit(MAX_FINDINGS_PER_REMEDY)
                        .map(finding -> finding.cause() == null
                                ? finding.sentence()
                                : finding.sentence() + " (" + filter.failure(finding.cause()) + ")")
                        .collect(Collectors.joining(" ", "", " " + group.getKey())))
                .toList();
    }

    /** The store may use the same database, and has then reported it already. */
    private static void addFenceWarnings(@Nullable FenceWaits waits, List<String> problems) {
        for (String warning : waits == null ? List.<String>of() : waits.databaseWarnings()) {
            if (problems.stream().noneMatch(problem -> problem.contains(warning))) {
                problems.add(warning);
            }
        }
    }

    /** A failed rollback is no finding, because the dashboard lists each of them with its action. */
    private static void addOperations(
            @Nullable OperationsView operations, Map<String, Object> details, List<String> problems) {
        if (operations == null) {
            return;
        }
        long failed = operations.totals.unresolvedRollbacks();
        if (failed > 0) {
            problems.add(failed + (failed == 1 ? " rollback has" : " rollbacks have")
                    + " failed since startup. The log of io.coordination.operation names them."
                    + " Retry them, or undo the work by hand.");
        }
        details.put("abandonedOperations", operations.counts().abandoned());
        details.put("failedRollbacks", operations.totals.failedRollbacks());
    }

    private static void addLeaders(@Nullable InstanceCoordinator coordinator, Map<String, Object> details) {
        if (coordinator != null && !coordinator.groups().isEmpty()) {
            Map<String, String> leaders = new TreeMap<>();
            coordinator.groups().forEach(group -> leaders.put(group.group(), ElectionRow.describeLeader(group)));
            details.put("leaders", leaders);
        }
    }

    private static void addPeers(@Nullable PeerStatus peers, Map<String, Object> details) {
        if (peers == null) {
            return;
        }
        if (peers.isLockStore()) {
            details.put("state", ReportText.of(peers.state()));
            details.put("votersUp", peers.describeVotersUp());
            details.put("tokensRiseBy", peers.describeTokenSource());
        }
        List<String> unreachable =
                peers.unreachable().stream().map(Member::node).toList();
        if (!unreachable.isEmpty()) {
            details.put("unreachable", unreachable);
        }
    }
}
