package io.coordination.operation;

import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.runtime.LogText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs nested operations in the execution slot of their enclosing operation.
 */
record NestedOperationRunner(StepLock stepLock, OperationSubmitter submitter, SlotLender lender, CallRunner runner) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** The maximum number of nested operations that one operation may have to roll back. */
    static final int MAX_COMPENSATIONS = 10_000;

    @SuppressWarnings("unchecked") // A joined operation has the same id, and therefore the same result type
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation, OperationCall<?> outer)
            throws InterruptedException {
        OperationCall<T> call = submitter.create(operation, true);
        submitter.resolveStoredDependencies(List.of(call));
        while (true) {
            Admission admission = stepLock.runStep((now, effects) -> {
                requireOuterRunning(call, outer);
                OperationCall<?> joined = submitter.joinTarget(call);
                return joined == null
                        ? stepLock.lifecycle.startNested(call, outer, now, effects)
                        : new Admission.Joined(joined);
            });
            if (admission instanceof Admission.Joined joined) {
                return (OperationHandle<T>) joined.other();
            }
            if (admission instanceof Admission.Refused refused) {
                throw submitter.reportRejection(call, refused);
            }
            if (admission instanceof Admission.Accepted) {
                try {
                    runner.runOnCallingThread(call);
                } finally {
                    lender.unblock(outer, new Wait.OnOperation(call));
                }
                return call;
            }
            Wait blocker = ((Admission.Blocked) admission).blocker();
            log.debug("{} cannot start within {} yet: {}", call, outer, blocker);
            lender.awaitOnce(outer, blocker, () -> isUnblocked(blocker, call, outer), Long.MAX_VALUE);
        }
    }

    /**
     * Whether the reason for a wait has disappeared since the last step, in which case no signal would end the wait.
     */
    private boolean isUnblocked(Wait blocker, OperationCall<?> call, OperationCall<?> outer) {
        OperationScheduler scheduler = stepLock.lifecycle.scheduler;
        if (blocker instanceof Wait.OnKey onKey) {
            OperationTask holder = scheduler.registry.queue.holder(onKey.key());
            return holder == null || holder == outer.root;
        }
        OperationTask task = ((Wait.OnOperation) blocker).task();
        return scheduler.findUnmetDependency(call, outer) != task
                && outer.findConcurrentWithLock(call.operation.lock()) != task
                && (call.key == null || outer.findConcurrentWithKey(call.key) != task);
    }

    private static void requireOuterRunning(OperationCall<?> call, OperationCall<?> outer) {
        OperationRun run = outer.run;
        if (run == null || !run.isBodyRunning() && !run.isRollingBack()) {
            throw new IllegalStateException(
                    "The operation " + call.name() + " cannot run within " + LogText.of(outer.id)
                            + ", whose body has returned. Start it before the body returns, or submit it to the executor.");
        }
        Throwable cancellation = run.isBodyRunning() ? outer.cancellation() : null;
        if (cancellation != null) {
            throw new OperationCancelledException(
                    call, "the operation " + outer.id + " is being stopped (" + cancellation.getMessage() + ")");
        }
        if (run.rollbackStack.compensations.size() >= MAX_COMPENSATIONS) {
            throw new OperationRejectedException(
                    call.id,
                    Reason.QUEUE_FULL,
                    List.of(),
                    "The operation " + call.name() + " was refused: " + MAX_COMPENSATIONS
                            + " operations that may need a rollback have already run within " + outer.id
                            + ". Split that operation into smaller ones.");
        }
    }
}
