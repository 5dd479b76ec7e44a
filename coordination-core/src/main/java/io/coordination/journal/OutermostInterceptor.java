package io.coordination.journal;

import io.coordination.operation.InterceptedCall;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes the verdict (the record that decides whether the attempt has succeeded) when the outermost operation ends.
 * That operation need not be durable itself; it serves as the root step of the durable operations nested in it.
 */
final class OutermostInterceptor implements JournaledInterceptor {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final InterceptedCall call;
    private final Function<@Nullable Object, String> toJson;
    private final JournalComponents components;
    private final RunningAttempt attempt;
    private final Mutex beginLock = new Mutex();

    /** The transaction begun by the body, if it contains the verdict. */
    private Journal.@Nullable Transaction ownTransaction;

    private @Nullable Object committedValue;

    /** The verdict to write after the commit of a transaction that cannot contain it. */
    private @Nullable End deferredSuccess;

    /**
     * Creates an interceptor with a new attempt.
     *
     * @param toJson serializes the result, or returns an empty string if the result is not stored
     */
    OutermostInterceptor(
            InterceptedCall call, Function<@Nullable Object, String> toJson, JournalComponents components) {
        this.call = call;
        this.toJson = toJson;
        this.components = components;
        this.attempt =
                new RunningAttempt(components.context(), components.owner(), components.definitions(), call.id());
    }

    @Override
    public RunningAttempt attempt() {
        return attempt;
    }

    /** Commits a root step without a rollback, unless the attempt already has a root step. */
    void ensureRootStep() {
        beginLock.run(() -> {
            if (!attempt.queryState(Attempt::hasBegun)) {
                String id = attempt.rootId();
                String key = Objects.requireNonNullElse(call.operation().key(), "");
                attempt.begin(new Intent(
                        id,
                        id,
                        call.operation().name(),
                        call.id(),
                        false,
                        key,
                        attempt.locks.collectLocks(call.context()),
                        "",
                        "",
                        false,
                        Duration.ZERO));
            }
        });
    }

    /** Rejects a retry if the previous run of the body may have succeeded. */
    @Override
    public @Nullable Result beforeBody() {
        if (attempt.queryState(Attempt::verdict) != Attempt.Verdict.OPEN) {
            throw attempt.notCommittedError(null);
        }
        return null;
    }

    @Override
    public void recordSuccessIn(Journal.Transaction transaction, @Nullable Object result) {
        if ((ownTransaction != null && !ownTransaction.isCompleting()) || !attempt.queryState(Attempt::hasBegun)) {
            return;
        }
        if (ownTransaction != null) {
            // Other advice may repeat the method after a failed commit
            attempt.resolveVerdict();
            if (attempt.queryState(Attempt::verdict) == Attempt.Verdict.SUCCESS) {
                return;
            }
        }
        String json = toJson.apply(result);
        if (!call.beginCommit()) {
            throw call.context().cancellation() instanceof RuntimeException cancellation
                    ? cancellation
                    : new CancellationException(
                            "The operation " + LogText.of(call.id()) + " was cancelled before its commit.");
        }
        ownTransaction = transaction;
        committedValue = result;
        transaction.beforeCommit(attempt::ensureNotAborted);
        attempt.recordSuccessWithCommit(transaction, attempt.success(json));
    }

    @Override
    public Result afterBody(Result result) {
        if (!attempt.queryState(Attempt::hasBegun)) {
            return result;
        }
        Journal.Transaction bodyTransaction = ownTransaction;
        ownTransaction = null;
        try {
            return bodyTransaction == null
                    ? recordSuccess(result)
                    : bodyTransaction.isCompleting() ? resolveResultFromVerdict(result) : result;
        } catch (RuntimeException | Error failure) {
            return new Result(null, failure);
        }
    }

    private Result recordSuccess(Result result) {
        Journal.Transaction enclosingTransaction =
                call.isAsync() ? null : components.journal().transaction();
        if (enclosingTransaction != null) {
            // Check again before the commit, because the caller may catch the exception thrown here
            enclosingTransaction.beforeCommit(attempt::ensureNotAborted);
            components
                    .owner()
                    .attemptsInTransactions
                    .put(attempt.id, new AttemptInTransaction(enclosingTransaction, null));
        }
        if (result.failure() != null || call.context().isCancelled()) {
            return result;
        }
        String json = toJson.apply(result.value());
        if (!call.beginCommit()) {
            return result;
        }
        End success = attempt.success(json);
        if (enclosingTransaction != null && enclosingTransaction.canWrite()) {
            attempt.recordSuccessIn(enclosingTransaction, success);
        } else if (call.isInTransaction()) {
            deferredSuccess = success;
        } else {
            recordSuccessWithoutTransaction(success);
        }
        components
                .owner()
                .attemptsInTransactions
                .computeIfPresent(
                        attempt.id, (id, waiting) -> new AttemptInTransaction(waiting.transaction(), success));
        return result;
    }

    /** Retries until the operation's deadline, so that the operation survives a short outage. */
    private void recordSuccessWithoutTransaction(End success) {
        Duration timeout = call.context()
                .remaining()
                .orElse(components.context().settings().lease());
        long deadline = components.context().time().nanos() + timeout.toNanos();
        Exception lastFailure = null;
        while (true) {
            try {
                attempt.commitSuccess(success);
            } catch (RuntimeException failure) {
                lastFailure = failure;
            }
            if (attempt.queryState(Attempt::verdict) == Attempt.Verdict.SUCCESS) {
                return;
            }
            if (attempt.queryState(Attempt::isDecided)
                    || components.context().time().nanos() >= deadline
                    || !sleepBeforeRetry()) {
                throw attempt.notCommittedError(lastFailure);
            }
        }
    }

    private boolean sleepBeforeRetry() {
        try {
            components.context().sleep(RETRY_DELAY);
            return true;
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            return false;
        }
    }

    /** The verdict in the journal decides the result, regardless of what the commit returned or threw. */
    private Result resolveResultFromVerdict(Result result) {
        try {
            attempt.resolveVerdict();
        } catch (RuntimeException journalFailure) {
            throw attempt.notCommittedError(Objects.requireNonNullElse(result.failure(), journalFailure));
        }
        Attempt.Verdict verdict = attempt.queryState(Attempt::verdict);
        if (verdict == Attempt.Verdict.SUCCESS) {
            if (result.failure() == null) {
                return result;
            }
            log.warn(
                    "The operation {} has succeeded, because its transaction was committed before this failure",
                    call.id(),
                    result.failure());
            return new Result(committedValue, null);
        }
        if (verdict != Attempt.Verdict.OPEN) {
            throw result.failure() instanceof DurableOperationException durableFailure
                    ? durableFailure
                    : attempt.notCommittedError(result.failure());
        }
        if (result.failure() == null) {
            throw new DurableOperationException(
                    DurableOperationException.Reason.ABORTED,
                    "The operation " + call.id() + " is undone because its transaction was rolled back."
                            + " Throw an exception to report the reason to the caller.",
                    null);
        }
        return result;
    }

    @Override
    public void onEnded() {
        components.owner().attemptsInTransactions.remove(attempt.id);
        try {
            components
                    .attemptCloser()
                    .close(attempt, deferredSuccess != null && call.hasSucceeded() ? deferredSuccess : null);
        } finally {
            attempt.locks.release();
        }
    }

    @Override
    public String attemptId() {
        return attempt.rootId();
    }
}
