package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.runtime.LogText;
import io.coordination.time.Alarm;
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
        OperationCall<T> call = submitter.create(operation, operation.key(), true);
        submitter.resolveStoredDependencies(List.of(call));
        Admission admission = admit(call, outer);
        if (admission instanceof Admission.Blocked) {
            admission = awaitAdmission(call, outer, admission);
        }
        if (admission instanceof Admission.Joined joined) {
            return (OperationHandle<T>) joined.other();
        }
        if (admission instanceof Admission.Refused refused) {
            throw submitter.reportRejection(call, refused);
        }
        runner.runOnCallingThread(call);
        return call;
    }

    private Admission admit(OperationCall<?> call, OperationCall<?> outer) {
        return stepLock.runStep((now, effects) -> {
            requireOuterRunning(call, outer);
            OperationCall<?> joined = submitter.joinTarget(call);
            Admission admission = joined == null
                    ? stepLock.lifecycle.startNested(call, outer, LeaseOwner.ofThread(), now, effects)
                    : new Admission.Joined(joined);
            if (admission instanceof Admission.Blocked(Blocker.OnKey(String key))) {
                stepLock.queue().update(key, keyQueue -> keyQueue.waiters.add(call));
            }
            return admission;
        });
    }

    private Admission awaitAdmission(OperationCall<?> call, OperationCall<?> outer, Admission admission)
            throws InterruptedException {
        LeaseOwner thread = LeaseOwner.ofThread();
        try {
            while (admission instanceof Admission.Blocked(Blocker blocker)) {
                log.debug("{} cannot start within {} yet: {}", call, outer, blocker);
                lender.await(outer.id, outer, blocker, () -> isUnblocked(blocker, call, outer, thread), Alarm.NEVER);
                admission = admit(call, outer);
            }
            return admission;
        } finally {
            stepLock.run((now, effects) -> {
                stepLock.queue().update(call.key, keyQueue -> keyQueue.waiters.remove(call));
                stepLock.recordProgress();
            });
        }
    }

    /** Whether the call need not wait any longer, or can no longer start. */
    private boolean isUnblocked(Blocker blocker, OperationCall<?> call, OperationCall<?> outer, LeaseOwner thread) {
        OperationRun run = outer.requireRun();
        return (run.isBodyRunning() ? outer.isCancelled() : !run.isRollingBack())
                || (blocker instanceof Blocker.OnOperation(OperationTask other)
                        ? stepLock.lifecycle.scheduler.findUnmetDependency(call, outer) != other
                        : stepLock.queue().mayEnter(call, outer, thread));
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
