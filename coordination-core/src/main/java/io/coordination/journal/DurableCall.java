package io.coordination.journal;

import io.coordination.ContextPropagator;
import io.coordination.journal.internal.Fingerprint;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.operation.OperationInterceptor;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.Rollback;
import io.coordination.operation.RollbackContext;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Intercepts one call of a durable operation. It commits the {@link Intent} before the body runs, writes the
 * {@link End} record afterwards, and lets the rollback run only if the journal allows it.
 */
final class DurableCall implements JournaledInterceptor {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private static final Duration LOST_LOCK_WAIT = Duration.ofSeconds(1);
    private static final Fingerprint NO_FINGERPRINT = new Fingerprint("", "", portable -> false);

    private final InterceptedCall call;
    private final CallArguments arguments;
    private final DurableDefinition definition;
    private final JournalComponents components;
    private final OutermostInterceptor outermostInterceptor;
    private final boolean isRoot;
    private @Nullable Intent intent;
    private Fingerprint fingerprint = NO_FINGERPRINT;

    /** The transaction begun by the body of a nested step, if it contains the step's end record. */
    private Journal.@Nullable Transaction ownTransaction;

    /**
     * Whether the step's own transaction was not confirmed as committed, in which case its commit may still be in
     * flight.
     */
    private boolean mayStillCommit;

    DurableCall(InterceptedCall call, CallArguments arguments, JournalComponents components) {
        this.call = call;
        this.arguments = arguments;
        this.definition = arguments.definition();
        this.components = components;
        this.isRoot = call.outer() == null;
        this.outermostInterceptor = isRoot
                ? new OutermostInterceptor(call, this::toJson, components)
                : resolveOutermostInterceptor(call.outermost(), components);
    }

    private static OutermostInterceptor resolveOutermostInterceptor(
            InterceptedCall root, JournalComponents components) {
        OperationInterceptor existing = root.interceptor();
        if (existing == null) {
            OutermostInterceptor created = new OutermostInterceptor(root, result -> "", components);
            existing = root.interceptIfAbsent(created);
            if (!existing.equals(created)) {
                components.owner().deactivate(created.attempt().id);
            }
        }
        return existing instanceof DurableCall durable ? durable.outermostInterceptor : (OutermostInterceptor) existing;
    }

    @Override
    public RunningAttempt attempt() {
        return outermostInterceptor.attempt();
    }

    private Intent intent() {
        return Objects.requireNonNull(intent);
    }

    private boolean hasBegun() {
        return intent != null && attempt().queryState(state -> state.hasBegun(intent().id()));
    }

    @Override
    public @Nullable Result beforeBody() throws InterruptedException {
        if (hasBegun()) {
            return outermostInterceptor.beforeBody();
        }
        Result storedResult;
        try {
            if (!isRoot) {
                outermostInterceptor.ensureRootStep();
            }
            fingerprint = call.operation().id() == null
                    ? NO_FINGERPRINT
                    : arguments.fingerprint().get();
            intent = newIntent();
            storedResult = new DuplicateHandler(call, fingerprint, arguments, attempt(), components).begin(intent);
        } catch (OperationRejectedException
                | CancellationException
                | LeaseLostException
                | InterceptedCall.LeaseNeeded rejection) {
            throw rejection;
        } catch (RuntimeException failure) {
            components.owner().refusedCount.increment();
            throw DurableOperationException.unavailable("The operation " + call.peekId() + " has not begun", failure);
        }
        // If the lock was lost, its next holder may have checked for the intent before it was committed
        call.lease().ifPresent(Lease::ensureHeld);
        return storedResult;
    }

    private Intent newIntent() {
        String id = isRoot ? attempt().rootId() : attempt().addNestedStep(this::hasSucceeded);
        boolean hasId = call.operation().id() != null;
        return new Intent(
                id,
                id,
                definition.name(),
                call.peekId(),
                hasId,
                Objects.requireNonNullElse(call.operation().key(), ""),
                attempt().locks.collectLocks(call),
                toText(arguments.values()),
                fingerprint.exact(),
                definition.rollback() != null,
                call.options().rollbackTimeout());
    }

    private String toText(StoredValues values) {
        return call.operation().id() == null
                ? values.toText()
                : values.withCall(fingerprint, arguments.caller().tenant(), arguments.user())
                        .toText();
    }

    private boolean hasSucceeded() {
        for (InterceptedCall step = call; step != null && step.outer() != null; step = step.outer()) {
            if (!step.hasSucceeded()) {
                return false;
            }
        }
        return true;
    }

    /** The result is stored only if duplicate calls or the rollback of a nested step need it. */
    private String toJson(@Nullable Object result) {
        return intent().hasId() || !isRoot && intent().hasRollback() ? toText(definition.writeResult(result)) : "";
    }

    @Override
    public void recordSuccessIn(Journal.Transaction transaction, @Nullable Object result) {
        flushEntitiesIn(result);
        if (isRoot) {
            outermostInterceptor.recordSuccessIn(transaction, result);
        } else if (ownTransaction == null) {
            ownTransaction = transaction;
            transaction.beforeCommit(attempt()::ensureNotAborted);
            if (!transaction.end(End.success(intent().id(), toJson(result)))) {
                throw createAbortedException();
            }
        }
    }

    @Override
    public Result resolveCommit(Result result) {
        Result resolved = isRoot ? outermostInterceptor.resolveCommit(result) : result;
        if (!isRoot || resolved.failure() != null || call.commitState() != Commit.ROLLED_BACK) {
            return resolved;
        }
        // A repeated call could not get this result
        String message = "The operation " + call.peekId() + " is undone because its transaction was rolled back."
                + " Throw an exception to report the reason to the caller.";
        return new Result(
                result.value(), new DurableOperationException(DurableOperationException.Reason.ABORTED, message, null));
    }

    @Override
    public Result afterBody(Result result) {
        try {
            if (result.failure() == null && call.isInTransaction()) {
                flushEntitiesIn(result.value());
            }
        } catch (RuntimeException failure) {
            return recordEnd(new Result(result.value(), failure));
        }
        return recordEnd(result);
    }

    /** A repeated call must get the answer of the first one, whose entities change when they are written. */
    private void flushEntitiesIn(@Nullable Object result) {
        if (hasBegun() && intent().hasId() && !call.isAsync()) {
            components.journal().flushEntitiesIn(result);
        }
    }

    private Result recordEnd(Result result) {
        if (isRoot) {
            if (hasBegun() && result.value() != null && definition.rollbackUsesResult() && call.isInTransaction()) {
                storeResultForRecovery(result.value());
            }
            return outermostInterceptor.afterBody(result);
        }
        Journal.Transaction stepTransaction = ownTransaction;
        ownTransaction = null;
        mayStillCommit |= stepTransaction != null && !stepTransaction.isCommitted();
        if (!hasBegun() || result.failure() != null) {
            return result;
        }
        try {
            // Commit separately: in an enclosing transaction, a crash would lose the result that the rollback needs
            if (stepTransaction == null || stepTransaction.isCompleting() && !stepTransaction.isCommitted()) {
                End end = components.journal().end(End.success(intent().id(), toJson(result.value())));
                if (end == null || !end.isSuccess()) {
                    throw createAbortedException();
                }
            }
            // After a pause longer than the retention period, the step's abort record has been deleted
            attempt().ensureNotAborted();
            attempt().updateState(state -> state.markEnded(intent().id()));
            return result;
        } catch (Error failure) {
            return new Result(result.value(), failure);
        } catch (RuntimeException failure) {
            // Keep the value for the rollback
            return new Result(
                    result.value(),
                    DurableOperationException.unavailable("The step " + call.peekId() + " is undone", failure));
        }
    }

    private void storeResultForRecovery(Object value) {
        String result = resultForRecovery(value);
        try {
            if (!result.isEmpty()) {
                attempt().storeResult(intent(), result);
            }
        } catch (RuntimeException failure) {
            log.debug("A rollback of {} after a crash may not receive the result", call.peekId(), failure);
        }
    }

    private DurableOperationException createAbortedException() {
        attempt().refreshFromRootStep();
        return attempt().notCommittedError(null);
    }

    @Override
    public void undo(Rollback rollback, RollbackContext context) throws Exception {
        if (!hasBegun()) {
            return;
        }
        String id = intent().id();
        RunningAttempt attempt = attempt();
        markForRollback(context);
        if (intent().hasRollback() && attempt.locks.isEnclosingLockLost()) {
            attempt.isLeftToRecovery = true;
        }
        if (attempt.isLeftToRecovery) {
            return;
        }
        if (intent().hasRollback()) {
            try {
                if (mayStillCommit && components.journal().isEnding(id)) {
                    throw new IllegalStateException("The transaction of the step has not ended in the database.");
                }
                attempt.resolveVerdict();
            } catch (RuntimeException failure) {
                throw new DurableOperationException(
                        DurableOperationException.Reason.JOURNAL_UNAVAILABLE,
                        "The rollback of " + call.peekId()
                                + " waits for the journal. It runs as soon as the journal confirms that the"
                                + " operation has not succeeded.",
                        failure);
            }
        }
        if (!attempt.queryState(state -> state.mayUndo(id))) {
            return;
        }
        if (intent().hasRollback()) {
            runRollback(rollback, context);
        }
        attempt.updateState(state -> state.markUndone(id));
        if (attempt.queryState(Attempt::hasNestedSteps)) {
            markUndone();
        }
    }

    /** A holder in another process undoes this attempt, so this call need not queue behind that holder. */
    @Override
    public Duration lostLockWait() {
        return attempt().isLeftToRecovery ? Duration.ZERO : LOST_LOCK_WAIT;
    }

    @Override
    public void leaveRollback(RollbackContext context) {
        if (hasBegun()) {
            markForRollback(context);
            attempt().isLeftToRecovery = true;
        }
    }

    @Override
    public void skipRollback() {
        try {
            attempt().skipRollback(intent());
        } catch (RuntimeException failure) {
            log.warn(
                    "The journal has not recorded that {} needs no rollback. This instance keeps trying, but until then a recovery may undo it: {}",
                    call.peekId(),
                    LogText.describe(failure));
        }
    }

    private void markForRollback(RollbackContext context) {
        String result = resultForRecovery(context.result());
        attempt().updateState(state -> state.markForRollback(intent().id(), result));
    }

    @SuppressWarnings("try") // the scope exists only to be closed
    private void runRollback(Rollback rollback, RollbackContext original) throws Exception {
        RollbackContext context = new RollbackContext(
                original.id(),
                original.name(),
                original.reason(),
                original.body(),
                original.cause(),
                original.result(),
                original.attempt(),
                original.lease(),
                intent().attemptId());
        Owner owner = components.owner();
        RollbackWatchdog watchdog = new RollbackWatchdog(
                components.context(),
                owner,
                intent(),
                (running, problem) ->
                        owner.reportHangingRollback(attempt().rootId(), owner.runningProgress(), problem));
        try (watchdog) {
            attempt().locks.runWithLocks(() -> {
                try (ContextPropagator.Scope scope = arguments.caller().enter()) {
                    rollback.undo(context);
                }
                return context;
            });
        } catch (Exception | Error failure) {
            attempt().problem = RollbackRunner.describeFailure(definition.name(), failure);
            throw failure;
        }
    }

    private String resultForRecovery(@Nullable Object result) {
        try {
            return intent().hasRollback() ? definition.writeResult(result).toText() : "";
        } catch (DurableOperationException ex) {
            log.debug("A later rollback of {} will not receive the result", call.peekId(), ex);
            return "";
        }
    }

    private void markUndone() {
        try {
            components.journal().write(List.of(new Change(intent(), Change.Kind.UNDONE)));
        } catch (RuntimeException failure) {
            log.debug(
                    "Failed to record in the journal that {} was undone, so its rollback may run again",
                    call.peekId(),
                    failure);
        }
    }

    @Override
    public void onNestedOperation(String name) {
        if (components.definitions().nonDurableSteps.once(name)) {
            log.warn(
                    "The operation \"{}\" runs within the durable operation \"{}\", but is not durable. Its rollback will not run after a crash."
                            + " Make it durable too.",
                    name,
                    definition.name());
        }
    }

    @Override
    public void onEnded() {
        if (isRoot) {
            outermostInterceptor.onEnded();
        }
    }

    @Override
    public String attemptId() {
        attempt().updateState(state -> state.markUsesAttemptId(intent().id()));
        return intent().attemptId();
    }
}
