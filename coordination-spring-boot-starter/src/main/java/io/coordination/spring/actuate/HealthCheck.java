package io.coordination.spring.actuate;

import io.coordination.channel.Member;
import io.coordination.discovery.Discovery;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.operation.OperationCounts;
import io.coordination.peer.PeerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the status and the details that {@link CoordinationHealthIndicator} describes. It uses no type of Spring Boot, as those differ between 3 and 4. */
public final class HealthCheck {

    static final String FAILED = "The state of coordination could not be read";

    private static final Resource PROBE = Resource.named("coordination-health");
    private static final int MAX_REASONS = 3;

    private final CoordinationNode node;
    private final DistributedLockManager locks;

    private final @Nullable ThreadedLeaseStore store;
    private final @Nullable PeerStatus peers;
    private final @Nullable OperationsView operations;
    private final @Nullable MessagesView messages;
    private final @Nullable InstanceCoordinator coordinator;

    public HealthCheck(
            CoordinationNode node,
            DistributedLockManager locks,
            @Nullable ThreadedLeaseStore store,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator) {
        this.node = node;
        this.locks = locks;
        this.store = store;
        this.peers = peers;
        this.operations = operations;
        this.messages = messages;
        this.coordinator = coordinator;
    }

    Result run() {
        Result result = new Result();
        LockTotals totals = LockTotals.of(locks.locks());
        List<String> problems = new ArrayList<>();
        result.withDetail("node", node.id())
                .withDetail("scope", node.scope())
                .withDetail("store", node.store())
                .withDetail("held", totals.held())
                .withDetail("waiting", totals.waiting())
                .withDetail("atRisk", totals.atRisk());
        if (totals.atRisk() > 0) {
            problems.add("The last renewal of " + totals.atRisk()
                    + " of the leases held here failed. They are lost if none succeeds in time.");
        }
        if (store != null) {
            add(store, result, problems);
        }
        if (operations != null) {
            add(operations, result, problems);
        }
        if (messages != null) {
            result.withDetail("messages", messages.inWords());
        }
        if (coordinator != null && !coordinator.groups().isEmpty()) {
            Map<String, String> leaders = new TreeMap<>();
            coordinator.groups().forEach(group -> leaders.put(group.group(), ElectionRow.leaderInWords(group)));
            result.withDetail("leaders", leaders);
        }
        if (peers != null && peers.arbitrates()) {
            add(peers, result, problems);
        }
        String apart = peers == null ? null : peers.problem();
        if (apart != null) {
            problems.add(apart);
        }
        if (peers != null) {
            addUnreachable(peers.unreachable(), result, problems);
        }
        if (!problems.isEmpty()) {
            result.withDetail("problems", problems);
        }
        return result;
    }

    private void add(ThreadedLeaseStore asked, Result result, List<String> problems) {
        String warning = asked.warning();
        if (warning != null) {
            problems.add(warning);
        }
        Throwable problem = asked.problem();
        if (problem != null) {
            result.down().withDetail("storeProblem", problem.toString());
            problems.add("The store does not answer. No lock is granted until it does, and held leases may expire.");
            // Without this call, an idle instance would not notice that the store answers again
            var unused = locks.acquireAsync(PROBE, LockOptions.defaults().withWaitAtMost(Duration.ZERO))
                    .thenAccept(Lease::close);
        }
    }

    private static void add(OperationsView operations, Result result, List<String> problems) {
        OperationCounts counts = operations.counts();
        if (counts.blocked()) {
            result.outOfServiceUnlessDown();
            problems.add(
                    "Operations wait, because bodies that have timed out still run and hold all turns. /actuator/coordination names them.");
        }
        if (operations.failedRollbacks() > 0) {
            problems.add(
                    operations.failedRollbacks()
                            + " rollbacks have failed since the start. The log of io.coordination.operation names them. Unless the operation is durable, repeat its rollback, or undo the work by hand.");
        }
        result.withDetail("abandonedOperations", counts.abandoned())
                .withDetail("failedRollbacks", operations.failedRollbacks());
    }

    private void add(PeerStatus peers, Result result, List<String> problems) {
        PeerState state = peers.state();
        if (state == PeerState.RECOVERING) {
            result.outOfServiceUnlessDown();
            problems.add(
                    "This instance has just started and does not vote yet, because it may have forgotten a vote. That ends by itself.");
        } else if (state == PeerState.SUPERSEDED) {
            result.down();
            problems.add("Another process has taken the node id " + node.id()
                    + ". Give each instance its own coordination.node-id, and restart this one.");
        } else if (!peers.hasQuorum()) {
            result.down();
            problems.add(peers.withoutQuorum());
        }
        result.withDetail("state", Words.of(state))
                .withDetail("votersUp", peers.votersUpInWords())
                .withDetail("tokensRiseBy", peers.tokensRiseBy());
    }

    /** The status stays. All copies report one that is cut off, so a probe would otherwise restart or drain them all. */
    private static void addUnreachable(List<Member> copies, Result result, List<String> problems) {
        if (copies.isEmpty()) {
            return;
        }
        result.withDetail("unreachable", copies.stream().map(Member::node).toList());
        problems.add(copies.stream()
                .limit(MAX_REASONS)
                .map(copy -> copy.node() + " is registered, but cannot be reached: "
                        + Objects.requireNonNullElse(copy.problem(), "it is silent.") + " ")
                .collect(Collectors.joining("", "", Discovery.UNREACHABLE_ADVICE)));
    }

    static final class Result {
        private final Map<String, Object> details = new LinkedHashMap<>();
        private String status = "UP";

        /** The code of one of Spring Boot's statuses. */
        String status() {
            return status;
        }

        Map<String, Object> details() {
            return details;
        }

        private Result withDetail(String name, Object value) {
            details.put(name, value);
            return this;
        }

        private Result down() {
            status = "DOWN";
            return this;
        }

        private void outOfServiceUnlessDown() {
            if (!status.equals("DOWN")) {
                status = "OUT_OF_SERVICE";
            }
        }
    }
}
