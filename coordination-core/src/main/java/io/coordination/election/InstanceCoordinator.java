package io.coordination.election;

import io.coordination.Internal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that each group is led by at most one instance at a time. Leadership is a lease on the lock {@code leader}
 * with the key {@code <group>}, and its fencing token is the term.
 *
 * <pre>{@code
 * coordinator.callAsLeader("expiry", leadership -> orders.expire(leadership.term()));
 * }</pre>
 *
 * <p>Without Spring, build one with {@link CoordinatorBuilder}, and call {@link #start}. With Spring, a paused context
 * steps down until it restarts, and a context that begins to close is no longer a candidate.
 *
 * <p>Thread-safe. Except for {@link #join}, every method that takes a group name throws
 * {@link IllegalArgumentException} if this instance has no such group.
 */
public interface InstanceCoordinator extends AutoCloseable {

    /**
     * Makes this instance a member of a group, before or after the start. Does not wait for the election. A configured
     * group keeps its settings, and any other gets {@link GroupSettings#defaults()}. Idempotent.
     *
     * @throws IllegalArgumentException if the name is invalid, or this instance already has 1,000 groups
     */
    default void join(String group) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate join to its coordinator.");
    }

    /**
     * {@return whether this instance leads the group} The check uses only the local clocks and does not contact other
     * instances.
     */
    default boolean isLeader(String group) {
        return leadership(group).isPresent();
    }

    /** {@return the leadership of this instance, or empty if it is not the leader or is stepping down} */
    Optional<Leadership> leadership(String group);

    /** {@return the leader as known to this instance, and the result of the last election} */
    GroupStatus status(String group);

    List<GroupStatus> groups();

    /**
     * Runs a body on the calling thread if this instance is the leader. The thread is interrupted when the instance
     * loses leadership or starts to step down. The lease is bound to the thread, so any check of the current lease's
     * fencing token checks the term.
     *
     * @throws NotLeaderException if this instance is not the leader, in which case the body is not run
     * @throws io.coordination.lock.LeaseLostException if leadership was lost before the body completed; added as a
     *     suppressed exception if the body throws
     */
    <T extends @Nullable Object, X extends Exception> T callAsLeader(String group, LeaderBody<T, X> body)
            throws InterruptedException, X;

    /**
     * Like {@link #callAsLeader}, for work that has no dedicated thread, such as a coroutine. Start the work after this
     * call. Stepping down waits for the work to complete, just as it waits for a body.
     *
     * @param end completes when the work has finished
     * @param stop called at most once, on any thread, when this instance loses leadership or starts to step down; must
     *     not block or throw
     * @throws NotLeaderException if this instance is not the leader
     */
    default Leadership leadUntil(String group, CompletionStage<?> end, Runnable stop) {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not delegate leadUntil to its coordinator.");
    }

    /**
     * Ends the leadership of this instance. Its work is stopped, and the winner of the next election takes over. This
     * instance is not a candidate for the duration of one lease. The result completes when leadership has been
     * relinquished, or immediately if this instance is not the leader.
     */
    CompletionStage<@Nullable Void> stepDown(String group);

    /**
     * Like {@link #stepDown}, but the given instance takes over without an election.
     *
     * @throws NotLeaderException if this instance is not the leader
     * @throws IllegalArgumentException if the other instance is not linked or is not a candidate
     */
    CompletionStage<@Nullable Void> handOver(String group, String node);

    /** Notifies a listener of each new leader, starting with the current one. */
    Subscription watch(LeadershipListener listener);

    /** Starts participating in elections, or resumes after {@link #pause}. Idempotent. */
    void start();

    /**
     * Steps down from all groups until {@link #start} is called again. The result completes when this instance no
     * longer leads any group. Idempotent.
     */
    default CompletionStage<@Nullable Void> pause() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Ends this instance's candidacy in all groups, because it is about to shut down. A leader keeps leading.
     *
     * @hidden
     */
    @Internal
    default void withdrawCandidacy() {}

    /**
     * Steps down from all groups permanently. The result completes when this instance no longer leads any group.
     * Idempotent.
     */
    CompletionStage<@Nullable Void> shutDown();

    /**
     * Like {@link #shutDown}, but blocks until the shutdown has completed or the stop timeout
     * ({@link GroupSettings#stopWithin()}) has elapsed.
     */
    @Override
    void close();

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
