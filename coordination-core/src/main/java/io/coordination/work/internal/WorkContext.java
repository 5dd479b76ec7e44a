package io.coordination.work.internal;

import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Saves the context of a thread, such as its trace and its tenant, in the headers of work, and restores it on the
 * thread that does the work. Thread-safe. The default methods add and restore nothing.
 */
public interface WorkContext {

    WorkContext NONE = new WorkContext() {};

    /** Publishes a message with the given headers and those of the context. */
    default <T> T publish(String topic, Headers headers, Function<Headers, T> publisher) {
        return publisher.apply(headers);
    }

    /** Makes one attempt to handle a message in its context. The call includes the listener's transaction. */
    default <T> T handle(Attempt attempt, String topic, Headers headers, Callable<T> call) throws Exception {
        return call.call();
    }

    /** Returns the headers for the rollback of a durable operation that the calling thread is about to start. */
    default Headers saveForRollback(String operation) {
        return Headers.NONE;
    }

    /** Saves the context of the calling thread for work that stays in this process. */
    default CallerContext saveCaller() {
        return CallerContext.NONE;
    }

    /** Runs a rollback that was read from the journal. */
    default <T> T recover(Attempt attempt, Headers headers, Callable<T> call) throws Exception {
        return call.call();
    }

    /**
     * One call of a listener or a rollback.
     *
     * @param name the name of the listener or the operation
     * @param id the id of the message or the operation
     * @param number counts from 1
     */
    record Attempt(String name, Object id, int number) {}
}
