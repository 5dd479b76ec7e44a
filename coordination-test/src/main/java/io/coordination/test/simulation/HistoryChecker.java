package io.coordination.test.simulation;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.test.FencedMutexHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the history that the callers observe: one holder at a time, tokens that increase with each grant, one lease
 * per token in the fenced register, and linearizability.
 */
final class HistoryChecker {

    /**
     * The maximum clock difference. Unless a fault occurs, a request that is later than another by more than this must
     * not be served first.
     */
    private static final long MAX_CLOCK_DIFFERENCE_NANOS = 1_000_000_000L;

    final Exemption.OccurredFaults occurredFaults = new Exemption.OccurredFaults();
    final Map<String, Integer> counts = new TreeMap<>();

    private final Map<SimulatedProcess, List<Lease>> heldLeases = new LinkedHashMap<>();
    private final Map<SimulatedProcess, Wait> waiting = new LinkedHashMap<>();
    private final Map<Resource, Long> lastTokens = new HashMap<>();
    private final Map<Resource, FencedMutexHistory> histories = new HashMap<>();
    private final Map<Resource, FencedRegister> registers = new HashMap<>();
    private @Nullable String violation;

    private final EventQueue eventQueue;
    private final @Nullable StringBuilder trace;

    HistoryChecker(EventQueue eventQueue, boolean isTracing) {
        this.eventQueue = eventQueue;
        this.trace = isTracing ? new StringBuilder() : null;
    }

    private record Wait(Resource resource, long since) {}

    // ---- events

    void onStarted(SimulatedProcess process) {
        heldLeases.put(process, new ArrayList<>());
    }

    void onDied(SimulatedProcess process) {
        heldLeases.remove(process);
        waiting.remove(process);
    }

    void onWaitStarted(SimulatedProcess process, Resource resource) {
        waiting.put(process, new Wait(resource, eventQueue.now()));
    }

    void onWaitEnded(SimulatedProcess process) {
        waiting.remove(process);
    }

    void onGranted(SimulatedProcess process, Lease lease, long requestedAt) {
        count("grants");
        log("%s acquires %s", process, lease);
        history(lease.resource()).granted(lease.token(), requestedAt, eventQueue.now());
        List<Lease> leases = heldLeases.get(process);
        if (leases != null) {
            leases.add(lease);
        }
        if (waiting.values().stream()
                .anyMatch(wait -> wait.resource().equals(lease.resource())
                        && wait.since() < requestedAt - MAX_CLOCK_DIFFERENCE_NANOS)) {
            count("out of order");
        }
        Long last = lastTokens.put(lease.resource(), lease.token().value());
        if (last != null && last >= lease.token().value()) {
            reportUnlessExempt(
                    occurredFaults.allowsDecreasingTokens(),
                    "decreasing tokens",
                    "the token of " + lease.resource() + " did not increase: " + lease.token() + " of " + process
                            + " after " + last);
        }
    }

    /**
     * Closes a lease and records its release. If the lease was already lost, no release is recorded, so its outcome
     * stays unknown in the history.
     */
    void close(Lease lease) {
        boolean isHeld = lease.state() == LeaseState.HELD || lease.state() == LeaseState.AT_RISK;
        lease.close();
        if (isHeld) {
            history(lease.resource()).released(lease.token(), eventQueue.now(), eventQueue.now());
        }
    }

    void write(Lease lease) {
        boolean accepted = registers
                .computeIfAbsent(lease.resource(), ignored -> new FencedRegister())
                .write(lease);
        count(accepted ? "writes" : "writes fenced off");
    }

    void recordViolation(String message) {
        // A callback cannot throw, as its caller would catch the exception
        if (violation == null) {
            violation = message;
        }
    }

    // ---- invariants

    void check() {
        Map<Resource, Lease> holders = new HashMap<>();
        heldLeases.forEach((process, leases) -> {
            if (process.machine.isRunning()) {
                leases.removeIf(lease -> checkLease(lease, holders));
            }
        });
        if (violation != null) {
            throw new SimulationViolation(violation);
        }
    }

    private boolean checkLease(Lease lease, Map<Resource, Lease> holders) {
        LeaseState state = lease.state();
        if (state == LeaseState.LOST) {
            count("lost");
        }
        if (state == LeaseState.LOST || state == LeaseState.RELEASED) {
            return true;
        }
        Lease other = holders.put(lease.resource(), lease);
        if (other != null && !other.token().equals(lease.token())) {
            reportUnlessExempt(
                    occurredFaults.allowsTwoHolders(), "two holders", "two holders: " + other + " and " + lease);
        }
        return false;
    }

    void finish() {
        for (Exemption exemption : Exemption.values()) {
            if (exemption.isApplicable(occurredFaults)) {
                count("runs with " + exemption);
            }
        }
        if (occurredFaults.allowsTwoHolders() || occurredFaults.allowsDecreasingTokens()) {
            return;
        }
        histories.forEach((resource, history) -> {
            String problem = history.objection();
            if (problem != null) {
                throw new SimulationViolation("the history of " + resource + " is not linearizable: " + problem);
            }
        });
    }

    private void reportUnlessExempt(boolean exempt, String counter, String message) {
        if (exempt) {
            count(counter + ", not guaranteed");
        } else {
            recordViolation(message);
        }
    }

    private FencedMutexHistory history(Resource resource) {
        return histories.computeIfAbsent(resource, ignored -> new FencedMutexHistory());
    }

    void count(String counter) {
        counts.merge(counter, 1, Integer::sum);
    }

    void log(String format, @Nullable Object... arguments) {
        if (trace != null) {
            trace.append(String.format("%,12d ms  ", eventQueue.now() / 1_000_000))
                    .append(String.format(format, arguments))
                    .append('\n');
        }
    }

    String trace() {
        return trace == null ? "" : trace.toString();
    }
}
