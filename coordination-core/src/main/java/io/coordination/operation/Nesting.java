package io.coordination.operation;

import io.coordination.operation.OperationRejectedException.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs operations within the turn of another one. */
record Nesting(StepLock steps, Submission submission, TurnLending lending, CallRunner runner) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** The maximum number of nested operations that one operation may have to roll back. */
    static final int MOST_COMPENSATIONS = 10_000;

    @SuppressWarnings("unchecked") // A joined operation has the same id, and therefore the same result type
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation, OperationCall<?> outer)
            throws InterruptedException {
        OperationCall<T> call = submission.create(operation, true);
        while (true) {
            Admission admission = steps.step((now, after) -> {
                requireInside(call, outer);
                OperationCall<?> joined = submission.joined(call);
                return joined == null ? steps.lifecycle.nest(call, outer, now, after) : new Admission.Joined(joined);
            });
            if (admission instanceof Admission.Joined joined) {
                return (OperationHandle<T>) joined.other();
            }
            if (admission instanceof Admission.Refused refused) {
                throw submission.refuse(call, refused);
            }
            if (admission instanceof Admission.Entered) {
                try {
                    runner.runHere(call);
                } finally {
                    lending.unblock(outer, new Wait.OnTurn(call));
                }
                return call;
            }
            Wait by = ((Admission.Blocked) admission).by();
            log.debug("{} cannot start within {} yet: {}", call, outer, by);
            lending.awaitOnce(outer, by, () -> isGone(by, call, outer), Long.MAX_VALUE);
        }
    }

    /**
     * Whether the reason for a wait has disappeared since the last step, in which case no signal would end the wait.
     */
    private boolean isGone(Wait by, OperationCall<?> call, OperationCall<?> outer) {
        Turns turns = steps.lifecycle.turns;
        if (by instanceof Wait.OnKey onKey) {
            Turn holder = turns.book.queue.holder(onKey.key());
            return holder == null || holder == outer.root;
        }
        Turn turn = ((Wait.OnTurn) by).turn();
        return turns.unmet(call, outer) != turn && (call.key == null || outer.besideWith(call.key) != turn);
    }

    private static void requireInside(OperationCall<?> call, OperationCall<?> outer) {
        Run run = outer.run;
        if (run == null || !run.isBodyInside() && !run.isUndoing()) {
            throw new IllegalStateException("The operation " + call.name() + " cannot run within " + outer.id + ", whose body has returned. Start it before the body returns, or submit it to the executor.");
        }
        Throwable why = run.isBodyInside() ? outer.cancellation() : null;
        if (why != null) {
            throw new OperationCancelledException(
                    call, "the operation " + outer.id + " is being stopped (" + why.getMessage() + ")");
        }
        if (run.undoing.compensations.size() >= MOST_COMPENSATIONS) {
            throw new OperationRejectedException(
                    call.id,
                    Reason.QUEUE_FULL,
                    List.of(),
                    "The operation " + call.name() + " was refused: " + MOST_COMPENSATIONS + " operations that may need a rollback have already run within " + outer.id + ". Split that operation into smaller ones.");
        }
    }
}
