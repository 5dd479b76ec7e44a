package io.coordination.journal;

import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.Leases;
import io.coordination.operation.BodyOutcome;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.RollbackReport;
import io.coordination.runtime.Observers;
import io.coordination.runtime.internal.FailureLog;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Runs the rollbacks of stored steps, using the arguments and results stored in the journal. */
record RollbackRunner(JournalContext context, Owner owner, DefinitionRegistry definitions, FailureLog failures) {

    /** A step that this instance can undo. */
    record UndoableStep(
            StoredStep step,
            DurableRollback<List<@Nullable Object>> rollback,
            List<@Nullable Object> arguments,
            boolean hasReturned,
            @Nullable Object result,
            Headers headers) {}

    /** Thrown when this instance cannot undo a step. The message gives the reason and the remedy. */
    static final class UnreadableStepException extends Exception {

        private static final long serialVersionUID = 1L;

        UnreadableStepException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** Reads the steps to undo, in rollback order. */
    List<UndoableStep> read(StoredAttempt attempt) throws UnreadableStepException {
        List<UndoableStep> steps = new ArrayList<>();
        for (StoredStep step : attempt.stepsToUndo()) {
            steps.add(read(attempt, step));
        }
        return steps;
    }

    private UndoableStep read(StoredAttempt attempt, StoredStep step) throws UnreadableStepException {
        String name = step.intent().name();
        DurableDefinition definition = definitions.find(name);
        DurableRollback<List<@Nullable Object>> rollback = definition == null ? null : definition.rollback();
        if (definition == null || rollback == null) {
            throw new UnreadableStepException(
                    "This version has no rollback for the operation \"" + name
                            + "\". Start a version that has one, or add the name to formerNames.",
                    null);
        }
        End end = step.end();
        String result = attempt.resultOf(step);
        try {
            StoredValues arguments = StoredValues.parse(step.intent().arguments());
            return new UndoableStep(
                    step,
                    rollback,
                    definition.readArguments(arguments),
                    end != null && end.isSuccess() || !result.isEmpty(),
                    definition.readResult(result),
                    arguments.headers().withoutOwn());
        } catch (RuntimeException ex) {
            // The message of any other exception may quote arguments
            throw new UnreadableStepException(
                    "The stored arguments or result of the operation \"" + name
                            + "\" are incompatible with the types of this version. "
                            + (ex instanceof IncompatibleValueException
                                    ? ex.getMessage()
                                    : "Start a version that can read them."),
                    ex);
        }
    }

    /**
     * Runs one rollback on the calling thread and interrupts it on timeout. Returns the reason for its failure, or an
     * empty string on success.
     *
     * @param onTimeout notified of the timeout, on another thread
     */
    String run(UndoableStep undoable, Map<Resource, Lease> heldLeases, int tries, Consumer<String> onTimeout) {
        Intent intent = undoable.step().intent();
        RollbackContext rollbackContext = createRollbackContext(undoable, heldLeases, tries);
        long startedAt = context.time().nanos();

        AtomicBoolean hasTimedOut = new AtomicBoolean();
        List<Lease> leases = List.copyOf(heldLeases.values());
        RollbackWatchdog watchdog = new RollbackWatchdog(context, owner, intent, (runningBody, problem) -> {
            hasTimedOut.set(true);
            runningBody.interrupt();
            onTimeout.accept(problem);
        });
        Throwable failure = null;
        try {
            WorkContext.Attempt attempt = new WorkContext.Attempt(intent.name(), intent.operationId(), tries);
            runWithLeases(
                    leases,
                    () -> context.workContext().recover(attempt, undoable.headers(), () -> {
                        undoable.rollback().undo(undoable.arguments(), rollbackContext);
                        return rollbackContext;
                    }));
        } catch (Exception | Error thrown) {
            failure = thrown;
            failures.at(Level.ERROR, "Failed rollbacks of " + intent.name(), thrown).log(
                    "The rollback of {} failed on try {}", intent.operationId(), tries);
        } finally {
            watchdog.close();
        }
        RollbackReport report = new RollbackReport(
                intent.operationId(),
                intent.name(),
                1,
                Duration.ofNanos(context.time().nanos() - startedAt),
                hasTimedOut.get(),
                failure,
                null,
                true,
                undoable.step().nodeId());
        new Observers<>(context.observers().get()).tell(observer -> observer.rolledBack(report));
        return failure == null ? "" : describeFailure(intent.name(), failure);
    }

    private static RollbackContext createRollbackContext(
            UndoableStep undoable, Map<Resource, Lease> heldLeases, int tries) {
        StoredStep step = undoable.step();
        Intent intent = step.intent();
        boolean hasReturned = undoable.hasReturned();
        return new RollbackContext(
                intent.operationId(),
                intent.name(),
                hasReturned ? RollbackContext.Reason.OUTER_FAILED : RollbackContext.Reason.CANCELLED,
                hasReturned ? BodyOutcome.SUCCEEDED : BodyOutcome.UNKNOWN,
                new DurableOperationException(
                        DurableOperationException.Reason.ABORTED,
                        "The instance " + step.nodeId() + " has left the operation " + intent.operationId() + " open.",
                        null),
                undoable.result(),
                tries,
                intent.locks().isEmpty()
                        ? heldLeases.values().stream().findFirst().orElse(null)
                        : heldLeases.get(intent.locks().getFirst()),
                intent.attemptId());
    }

    static String describeFailure(String name, Throwable failure) {
        return "The rollback of \"" + name + "\" has failed: " + failure;
    }

    /** Runs a rollback under the leases. It fails if one of them is lost. */
    static void runWithLeases(List<Lease> leases, Callable<?> work) throws Exception {
        Leases.callWithin(leases, work);
        leases.forEach(Lease::ensureHeld);
    }
}
