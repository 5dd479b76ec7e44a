package io.coordination.state;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the state of one entity according to its definition. Transitions are atomic and run one at a time.
 *
 * <p>Thread-safe. Requests run in arrival order, each on its caller's thread. A request made by an action or a listener
 * runs after the current transition, and its result is {@link TransitionStatus#DEFERRED}. A request made by a guard is
 * an error.
 */
public interface AtomicStateManager<S, E> {

    /** {@return the display name of the entity that has this state} */
    String name();

    StateDefinition<S, E> definition();

    /** {@return the current state} While actions are running, this is the state before the transition. */
    S state();

    /** {@return the number of times the state has changed} */
    long version();

    /**
     * {@return whether the event would currently trigger a transition} Evaluates guards without changing anything. A
     * guard that throws an exception counts as false.
     */
    boolean canFire(E event);

    /**
     * Runs the transition that the event triggers from the current state. An interrupt ends the wait for earlier
     * requests.
     */
    TransitionResult<S> fire(E event) throws InterruptedException;

    /** Like {@link #fire}, but runs the transition to the given state. */
    TransitionResult<S> transitionTo(S state) throws InterruptedException;

    /**
     * Like {@link #fire}, but runs on another thread. The future completes when the result is known, and with
     * {@code TIMED_OUT} as soon as the timeout expires.
     */
    CompletableFuture<TransitionResult<S>> fireAsync(E event);

    /** Like {@link #transitionTo}, but runs on another thread. */
    CompletableFuture<TransitionResult<S>> transitionToAsync(S state);

    /** {@return the number of waiting requests} */
    int waiting();

    /** {@return the most recent requests, oldest first} */
    List<TransitionRecord<S>> history();

    /**
     * Notifies the listener of every subsequent change, until the subscription is closed. For a shared state, these are the changes that this instance makes for the same tenant, through any handle or by a timeout. If a shared state changes in the caller's transaction, the
     * listener is notified after the commit.
     */
    Subscription watch(StateListener<S> listener);

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
