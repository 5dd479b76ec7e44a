package io.coordination.journal;

import io.coordination.journal.internal.Fingerprint;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationInterceptor;
import io.coordination.operation.WhenDuplicate;
import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.work.internal.IncompatibleValueException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Commits the {@link Intent} of a call unless an earlier call has the same id. In that case, it returns the stored
 * result, waits for that result, or rejects the call.
 */
record DuplicateHandler(
        InterceptedCall call,
        Fingerprint fingerprint,
        CallArguments arguments,
        RunningAttempt attempt,
        JournalComponents components) {

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(10);
    private static final Duration MAX_BACKOFF = Duration.ofMillis(250);

    /** Commits the intent. Returns null if the body may run, or the stored result of an earlier call. */
    OperationInterceptor.@Nullable Result begin(Intent intent) throws InterruptedException {
        DurableDefinition definition = arguments.definition();
        while (true) {
            String formerStepId = intent.hasId() ? definition.findStepByFormerName(intent.operationId()) : null;
            String earlierStepId = formerStepId == null ? attempt.begin(intent) : formerStepId;
            if (earlierStepId == null) {
                return null;
            }
            OperationInterceptor.Result earlierResult = awaitEarlierCall(earlierStepId);
            if (earlierResult != null) {
                return earlierResult;
            }
        }
    }

    /**
     * Waits for the earlier call with the same id. Returns its result once it has succeeded, or null once it has
     * released the id.
     */
    private OperationInterceptor.@Nullable Result awaitEarlierCall(String earlierStepId) throws InterruptedException {
        String earlierAttemptId = Intent.attemptIdOf(earlierStepId);
        boolean lacksLease = false;
        for (int waits = 0; ; waits++) {
            if (call.isCancelled()) {
                throw new CancellationException("The operation " + LogText.of(call.peekId())
                        + " was cancelled while it waited for an earlier call.");
            }
            StoredAttempt earlierAttempt = components.context().readAttempt(earlierAttemptId);
            StoredStep earlier = earlierAttempt.step(earlierStepId);
            if (earlier == null || !earlier.intent().hasId()) {
                if (lacksLease) {
                    throw new InterceptedCall.LeaseNeeded();
                }
                return null;
            }
            boolean hasSameArguments = StoredValues.hasSameArguments(earlier, fingerprint);
            requireSameCaller(earlier);
            if (!hasSameArguments) {
                throw refuse("with other arguments. Pass the same arguments, or use a different id.");
            }
            if (earlierAttempt.hasResult(earlier) || attempt.hasSucceeded(earlierStepId)) {
                return readStoredResult(earlier.end());
            }
            AttemptInTransaction waiting =
                    components.owner().attemptsInTransactions.get(earlierAttemptId);
            if (waiting != null && waiting.transaction().isOpenOnCallingThread()) {
                return readResultInTransaction(waiting, earlier);
            }
            if (!tryRecover(earlierAttempt)) {
                if (call.options().whenDuplicate() != WhenDuplicate.JOIN || earlierAttemptId.equals(attempt.id)) {
                    throw call.createDuplicateException(
                            "The operation " + call.peekId() + " was refused: a call with this id is still in progress."
                                    + " Retry later, or set whenDuplicate to JOIN.");
                }
                // The earlier call may depend on a caller that waits for this call's lock or permit
                lacksLease = call.giveUpLease();
                components.context().sleep(ExponentialBackoff.delay(INITIAL_BACKOFF, waits, MAX_BACKOFF));
            }
        }
    }

    private void requireSameCaller(StoredStep earlier) {
        if (!arguments.mayGetResultOf(StoredValues.userOf(earlier))) {
            throw refuse("of another user. Use a different id.");
        }
        if (arguments.caller().hasOtherTenantThan(StoredValues.tenantOf(earlier))) {
            throw refuse(
                    "of another tenant. All tenants share the ids of operations, so include the tenant in the id.");
        }
    }

    private DurableOperationException refuse(String difference) {
        String message = "The id " + call.peekId() + " belongs to a call " + difference;
        return new DurableOperationException(DurableOperationException.Reason.OTHER_ARGUMENTS, message, null);
    }

    /**
     * Recovers the earlier attempt directly, because background recovery may be waiting for the execution slot that the
     * caller occupies. Returns whether the id is now free.
     */
    private boolean tryRecover(StoredAttempt earlierAttempt) throws InterruptedException {
        if (!earlierAttempt.isOpen()) {
            // A paused owner inserted this step after the takeover, and its body never ran
            List<Change> deletions = earlierAttempt.steps().stream()
                    .filter(step -> step.progress().state() == Progress.State.NESTED)
                    .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                    .toList();
            components.journal().write(deletions);
            return true;
        }
        boolean isClosed = !earlierAttempt.isBackingOff()
                && components.owner().isOrphan(earlierAttempt)
                && components.recovery().recoverForCaller(call, earlierAttempt);
        String problem = earlierAttempt.root().progress().problem();
        if (!isClosed && !problem.isEmpty()) {
            throw Takeover.unfinishedError(
                    "The id " + call.peekId(), earlierAttempt.root().intent().operationId(), problem);
        }
        return isClosed;
    }

    /** The earlier call ends only with this thread's transaction, so waiting for it would never end. */
    private OperationInterceptor.Result readResultInTransaction(AttemptInTransaction earlier, StoredStep step) {
        End result = earlier.findResult(step);
        if (result == null) {
            throw call.createDuplicateException("The operation " + call.peekId()
                    + " was refused: an earlier call with this id belongs to a transaction of this thread that is still"
                    + " open. That call has failed, was rolled back to a savepoint, or ran in an outer transaction."
                    + " Repeat the call after that transaction has ended.");
        }
        return readStoredResult(result);
    }

    private OperationInterceptor.Result readStoredResult(@Nullable End end) {
        DurableDefinition definition = arguments.definition();
        try {
            Object value = definition.readResult(end == null ? "" : end.result());
            components.owner().storedResultCount.increment();
            return new OperationInterceptor.Result(value, null);
        } catch (RuntimeException ex) {
            String advice = ex instanceof IncompatibleValueException
                    ? ex.getMessage()
                    : "Keep that type readable for as long as results are retained.";
            throw new DurableOperationException(
                    DurableOperationException.Reason.UNREADABLE_RESULT,
                    "The operation " + call.peekId() + " has already succeeded and does not run again."
                            + " Its stored result must be readable as "
                            + definition.resultType().getTypeName() + ". " + advice,
                    ex);
        }
    }
}
