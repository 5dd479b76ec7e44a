package io.coordination.operation;

import io.coordination.CoordinationException;
import java.time.Duration;

/** Thrown when an operation took too long. Its body may still be inside; its rollback runs after it has left. */
public final class OperationTimeoutException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Where the operation was when its time was up. */
    public enum Phase {
        /** Its turn had not come. */
        QUEUED,
        /** Its body was inside. */
        RUNNING
    }

    private final String id;
    private final Duration elapsed;
    private final Phase phase;

    private OperationTimeoutException(String id, String message, Duration elapsed, Phase phase) {
        super(message, null);
        this.id = id;
        this.elapsed = elapsed;
        this.phase = phase;
    }

    static OperationTimeoutException queued(String name, String id, Duration waited) {
        String message = "The turn of the operation " + name + " (" + id + ") did not come within " + waited.toMillis()
                + " ms. Its body never ran. Allow more time in the queue, or more operations at a time.";
        return new OperationTimeoutException(id, message, waited, Phase.QUEUED);
    }

    static OperationTimeoutException running(String name, String id, Duration ran, boolean isUndone) {
        String message = "The operation " + name + " (" + id + ") did not end within " + ran.toMillis()
                + " ms. It was told to stop"
                + (isUndone ? "; its rollback runs after it has returned" : ", and has no rollback: what it did stays")
                + ". Raise its time-out, or make it heed interrupts.";
        return new OperationTimeoutException(id, message, ran, Phase.RUNNING);
    }

    /** {@return the id of the operation} */
    public String id() {
        return id;
    }

    /** {@return the time since the submission if it was queued, since its turn if it ran} */
    public Duration elapsed() {
        return elapsed;
    }

    /** {@return what took too long} */
    public Phase phase() {
        return phase;
    }
}
