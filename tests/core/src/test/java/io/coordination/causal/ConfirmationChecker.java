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
    private final int departuresAtPublish;
    private final int membershipChangesAtPublish;
    private final List<ExpectedReceiver> linked = new ArrayList<>();
    private final List<ExpectedReceiver> indirectlyLinked = new ArrayList<>();

    private record ExpectedReceiver(WalkProcess process, int joinCount) {}

    ConfirmationChecker(CausalWalk walk, WalkProcess publisher, int message, Guarantee guarantee) {
        this.walk = walk;
        this.publisher = publisher;
        this.message = message;
        this.guarantee = guarantee;
        this.departuresAtPublish = walk.unannouncedDepartures;
        this.membershipChangesAtPublish = walk.membershipChanges;
        if (guarantee != Guarantee.ACCEPTED && walk.links.isReliable()) {
            for (WalkProcess candidate : walk.running()) {
                if (candidate.isKnownAsJoined() && !walk.laggingProcesses.contains(candidate.self)) {
                    addExpectedReceiver(candidate);
                }
            }
        }
    }

    private void addExpectedReceiver(WalkProcess process) {
        ExpectedReceiver expected = new ExpectedReceiver(process, process.joinCount);
        if (process == publisher || walk.links.areLinked(publisher.endpoint, process.endpoint)) {
            linked.add(expected);
        } else if (isIndirectlyLinked(process) && !process.endpoint.isFrozen()) {
            // A frozen process cannot report that it has lost its link, so no other process reports on its behalf

            indirectlyLinked.add(expected);
        }
    }

    /** Whether some participating process is linked to both the publisher and the given process. */
    private boolean isIndirectlyLinked(WalkProcess process) {
        return walk.running().stream()
                .anyMatch(other -> other.isKnownAsJoined()
                        && !walk.laggingProcesses.contains(other.self)
                        && walk.links.areLinked(publisher.endpoint, other.endpoint)
                        && walk.links.areLinked(other.endpoint, process.endpoint));
    }

    void onCompletion(MessageId id, Throwable failure) {
        if (publisher.isGone()) {
            return;
        }
        walk.count(failure == null ? "confirmed" : "not confirmed");
        if (failure != null || walk.unannouncedDepartures != departuresAtPublish) {
            return;
        }
        linked.forEach(candidate -> check(candidate, id));
        if (walk.membershipChanges == membershipChangesAtPublish) {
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
