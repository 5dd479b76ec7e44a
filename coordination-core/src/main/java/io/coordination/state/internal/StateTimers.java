package io.coordination.state.internal;

import java.time.Duration;
import java.util.concurrent.Callable;

/** The timers of one state definition. Thread-safe. Methods block, and use the calling thread's transaction. */
public interface StateTimers {

    /** Provides the timers of definitions. */
    interface Factory {

        /**
         * Registers the handler of a definition's timeouts. It gets each timeout once, in a transaction, and those of
         * one stay in order. It is called again if it throws.
         *
         * @throws IllegalStateException if the application does not meet the requirements of timeouts
         */
        StateTimers create(String name, Object definition, Handler handler);
    }

    /** Runs the transitions of a timeout. */
    interface Handler {
        void handle(StateTimeout timeout) throws InterruptedException;
    }

    /** Commits the writes to a state and to its timers together or not at all. Returns whether the state was written. */
    boolean writeAtomically(Callable<Boolean> writes);

    void set(String id, StateTimeout timeout, Duration delay);

    void cancel(String id);

    boolean isPending(String id);

    /** False if several schemas have a table of states, so that a missing state may be in that of a tenant. */
    boolean hasOneStateTable();
}
