package io.coordination.election;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Has one instance at a time lead each group. Leadership is a lease on {@code leader}, key {@code <group>}; its fencing token is the
 * term.
 *
 * <pre>{@code
 * coordinator.callAsLeader("expiry", leadership -> orders.expire(leadership.term()));
 * }</pre>
 *
 * <p>Threads: any. Every method that is given a group throws {@link IllegalArgumentException} if there is none of this name here.
 */
public interface InstanceCoordinator extends AutoCloseable {

    /** {@return whether this instance leads a group, by its own clocks; asks no other process} */
    default boolean isLeader(String group) {
        return leadership(group).isPresent();
    }

    /** {@return the leadership of this instance; empty if it does not lead, or is to stop} */
    Optional<Leadership> leadership(String group);

    /** {@return the leader as far as this instance knows, and the result of the last election} */
    GroupStatus status(String group);

    List<GroupStatus> groups();

    /**
     * Runs a body on the calling thread if this instance leads. An interrupt says that it leads no more, or is to stop. The lease is bound to the
     * thread: whatever checks the fencing token of the current lease checks the term.
     *
     * @throws NotLeaderException if this instance does not lead; nothing was run
     * @throws io.coordination.lock.LeaseLostException if leadership was lost before the end; suppressed in the exception of the body
     */
    <T extends @Nullable Object, X extends Exception> T callAsLeader(String group, LeaderBody<T, X> body)
            throws InterruptedException, X;

    /**
     * As {@link #callAsLeader}, for work that has no thread of its own, such as a coroutine. Begin the work after this call. A step-down waits for its
     * end, as it waits for a body.
     *
     * @param end completes when the work has ended
     * @param stop called at most once, on any thread, when this instance no longer leads or is to stop; must not block or throw
     * @throws NotLeaderException if this instance does not lead
     */
    default Leadership leadUntil(String group, CompletionStage<?> end, Runnable stop) {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not pass leadUntil on to its coordinator.");
    }

    /**
     * Ends the leadership of this instance. Its work is stopped, and the winner of the next election follows. For the length of a lease this instance
     * does not want to lead. Completes when leadership is given up; at once if this instance does not lead.
     */
    CompletionStage<@Nullable Void> stepDown(String group);

    /**
     * As {@link #stepDown}, and another instance follows without an election.
     *
     * @throws NotLeaderException if this instance does not lead
     * @throws IllegalArgumentException if the other one is not linked, or does not want to lead
     */
    CompletionStage<@Nullable Void> handOver(String group, String node);

    /** Tells a listener of each new leader, beginning with the present one. */
    Subscription watch(LeadershipListener listener);

    /** Begins to take part, also after {@link #pause}. Idempotent. */
    void start();

    /** Steps down everywhere, and takes part again after {@link #start}. Completes when this instance leads nowhere. Idempotent. */
    default CompletionStage<@Nullable Void> pause() {
        return CompletableFuture.completedFuture(null);
    }

    /** Steps down everywhere, and takes part no more. Completes when this instance leads nowhere. Idempotent. */
    CompletionStage<@Nullable Void> shutDown();

    /** As {@link #shutDown}, and waits for it, but no longer than work may take to stop. */
    @Override
    void close();

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
