package io.coordination.operation;

/** The sequential specification of the two handles. */
public class HandleSpecification {

    private boolean completed;
    private boolean runningCancelled;
    private boolean queuedCancelled;

    public void complete() {
        completed = true;
    }

    public boolean cancelRunning() {
        boolean cancels = !completed && !runningCancelled;
        runningCancelled |= cancels;
        return cancels;
    }

    public boolean cancelQueued() {
        boolean cancels = !queuedCancelled;
        queuedCancelled = true;
        return cancels;
    }

    public OperationState running() {
        return completed ? OperationState.SETTLED : OperationState.RUNNING;
    }

    public OperationState queued() {
        return queuedCancelled ? OperationState.SETTLED : OperationState.QUEUED;
    }
}
