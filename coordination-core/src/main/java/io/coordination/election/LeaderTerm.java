package io.coordination.election;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One term of this instance as the leader, and the work that runs during it. */
final class LeaderTerm implements Leadership {

    private final String group;
    private final Lease lease;

    /**
     * The calls that are still running. Like {@link #pendingListeners}, accessed only within a step of the state
     * machine.
     */
    final Set<LeaderWork> runningWork = new HashSet<>();

    /** The listeners that were notified of the end of the term and have not returned yet. */
    final Set<LeadershipListeners.Registration> pendingListeners = new HashSet<>();

    final CompletableFuture<@Nullable Void> endFuture = new CompletableFuture<>();

    volatile boolean isEnded;

    LeaderTerm(String group, Lease lease) {
        this.group = group;
        this.lease = lease;
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public FencingToken term() {
        return lease.token();
    }

    @Override
    public boolean isHeld() {
        LeaseState state = lease.state();
        return !isEnded && (state == LeaseState.HELD || state == LeaseState.AT_RISK);
    }

    @Override
    public void ensureHeld() {
        if (!isHeld()) {
            throw new NotLeaderException(
                    group,
                    "This instance no longer leads \"" + group + "\" because its term " + term() + " has ended.");
        }
    }

    @Override
    public Lease lease() {
        return lease;
    }

    /**
     * Returns whether all calls and listeners have finished. Work that has called {@link System#exit} counts as
     * finished.
     */
    boolean isIdle() {
        return runningWork.stream().allMatch(work -> work.isExiting.getAsBoolean())
                && pendingListeners.stream().allMatch(LeadershipListeners.Registration::isExiting);
    }

    @Override
    public String toString() {
        return "Leadership of " + group + " with term " + term() + (isHeld() ? "" : ", ended");
    }
}
