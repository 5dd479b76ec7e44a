package io.coordination.operation;

/** The sequential Lincheck specification for the two operation handles of {@link HandleSubject}. */
public class HandleSpecification {

    private boolean completed;
    private boolean runningCancelled;
    private boolean queuedCancelled;

    public void complete() {
        completed = true;
    }

    public boolean cancelRunning() {
        boolean wasCancelled = !completed && !runningCancelled;
        runningCancelled |= wasCancelled;
        return wasCancelled;
    }

    public boolean cancelQueued() {
        boolean wasCancelled = !queuedCancelled;
        queuedCancelled = true;
        return wasCancelled;
    }

    public OperationState running() {
        return completed ? OperationState.SETTLED : OperationState.RUNNING;
    }

    public OperationState queued() {
        return queuedCancelled ? OperationState.SETTLED : OperationState.QUEUED;
    }
}
