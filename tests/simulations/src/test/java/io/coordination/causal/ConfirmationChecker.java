package io.coordination.causal;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks, during a {@link CausalWalk} simulation, the conditions that must hold when a publisher receives confirmation
 * that its message was delivered or handled.
 */
final class ConfirmationChecker {

    private final CausalWalk walk;
    private final WalkProcess publisher;
    private final int message;
    private final Guarantee guarantee;
    private final int departures;
    private final int changes;
    private final List<ExpectedReceiver> linked = new ArrayList<>();
    private final List<ExpectedReceiver> indirectlyLinked = new ArrayList<>();

    private record ExpectedReceiver(WalkProcess process, int joinCount) {}

    ConfirmationChecker(CausalWalk walk, WalkProcess publisher, int message, Guarantee guarantee) {
        this.walk = walk;
        this.publisher = publisher;
        this.message = message;
        this.guarantee = guarantee;
        this.departures = walk.unannouncedDepartures;
        this.changes = walk.membershipChanges;
        if (guarantee != Guarantee.ACCEPTED && walk.links.isReliable()) {
            for (WalkProcess candidate : walk.running()) {
                if (candidate.isPresent() && !walk.laggingProcesses.contains(candidate.self)) {
                    addExpectedReceiver(candidate);
                }
            }
        }
    }

    private void addExpectedReceiver(WalkProcess process) {
        ExpectedReceiver expected = new ExpectedReceiver(process, process.joinCount);
        if (process == publisher || walk.links.areLinked(publisher.end, process.end)) {
            linked.add(expected);
        } else if (isIndirectlyLinked(process) && !process.end.isFrozen()) {
            // A frozen process cannot report that it has lost its link, so no other process reports on its behalf

            indirectlyLinked.add(expected);
        }
    }

    /** Whether some participating process is linked to both the publisher and the given process. */
    private boolean isIndirectlyLinked(WalkProcess process) {
        return walk.running().stream()
                .anyMatch(other -> other.isPresent()
                        && !walk.laggingProcesses.contains(other.self)
                        && walk.links.areLinked(publisher.end, other.end)
                        && walk.links.areLinked(other.end, process.end));
    }

    void onCompletion(MessageId id, Throwable failure) {
        if (publisher.isGone()) {
            return;
        }
        walk.count(failure == null ? "confirmed" : "not confirmed");
        if (failure != null || walk.unannouncedDepartures != departures) {
            return;
        }
        linked.forEach(candidate -> check(candidate, id));
        if (walk.membershipChanges == changes) {
            indirectlyLinked.stream()
                    .filter(candidate -> isIndirectlyLinked(candidate.process))
                    .forEach(candidate -> check(candidate, id));
        }
    }

    private void check(ExpectedReceiver expected, MessageId id) {
        WalkProcess process = expected.process;
        if (process.isGone() || process.joinCount != expected.joinCount || !process.isJoined()) {
            return;
        }
        walk.count("confirmations checked");
        boolean isSatisfied = guarantee == Guarantee.HANDLED ? process.hasHandled(message) : process.hasReceived(id);
        if (!isSatisfied) {
            walk.reportProblem(publisher.self + " received confirmation that message " + message + " is " + guarantee
                    + ", but " + process.self + " has not reached that state: "
                    + publisher.synchronizer.status().members());
        }
    }
}
