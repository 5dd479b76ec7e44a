package io.coordination.journal;

import io.coordination.operation.InterceptedCall;
import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the verdict (the record that decides whether the attempt has succeeded) when the outermost operation ends.
 * That operation need not be durable itself; it serves as the root step of the durable operations nested in it.
 */
final class OutermostInterceptor implements JournaledInterceptor {

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final InterceptedCall call;
    private final Function<@Nullable Object, String> toJson;
    private final JournalComponents components;
    private final RunningAttempt attempt;

    /** The transaction begun by the body, if it contains the verdict. */
    private Journal.@Nullable Transaction ownTransaction;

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
        this.attempt = new RunningAttempt(components.context(), components.owner(), components.definitions(), call);
    }

    @Override
    public RunningAttempt attempt() {
        return attempt;
    }

    /** Commits a root step without a rollback, unless the attempt already has a root step. */
    synchronized void ensureRootStep() {
        lookUpCommit();
        if (!attempt.queryState(Attempt::hasBegun)) {
            String id = attempt.rootId();
            String key = Objects.requireNonNullElse(call.operation().key(), "");
            attempt.begin(new Intent(
                    id,
                    id,
                    call.operation().name(),
                    call.peekId(),
                    false,
                    key,
                    attempt.locks.collectLocks(call),
                    "",
                    "",
                    false,
                    Duration.ZERO));
        }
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
        // Other advice may repeat the method after a failed commit
        lookUpCommit();
        if (ownTransaction != null || !attempt.queryState(Attempt::hasBegun)) {
            return;
        }
        String json = toJson.apply(result);
        if (!call.tryBeginCommit(result, null) || !call.beginCommit()) {
            throw call.cancellation() instanceof RuntimeException cancellation
                    ? cancellation
                    : new CancellationException(
                            "The operation " + LogText.of(call.peekId()) + " was cancelled before its commit.");
        }
        ownTransaction = transaction;
        transaction.beforeCommit(attempt::ensureNotAborted);
        attempt.recordSuccessWithCommit(transaction, attempt.success(json));
    }

    /** The verdict in the journal tells how the commit has ended, regardless of what the commit returned or threw. */
    private void lookUpCommit() {
        if (ownTransaction == null || !ownTransaction.isCompleting() || ownTransaction.isOpenOnCallingThread()) {
            return;
        }
        attempt.resolveVerdict();
        Attempt.Verdict verdict = attempt.queryState(Attempt::verdict);
        if (verdict == Attempt.Verdict.OPEN) {
            ownTransaction = null;
            call.onCommitEnded(Commit.ROLLED_BACK);
        } else if (verdict == Attempt.Verdict.SUCCESS) {
            call.onCommitEnded(Commit.COMMITTED);
        } else {
            throw attempt.notCommittedError(null);
        }
    }

    @Override
    public Result resolveCommit(Result result) {
        try {
            lookUpCommit();
            return result;
        } catch (RuntimeException unresolved) {
            // Spring's word does not count against the journal
            call.onCommitEnded(Commit.RUNNING);
            Throwable cause = Objects.requireNonNullElse(result.failure(), unresolved);
            return new Result(
                    result.value(),
                    cause instanceof DurableOperationException ? cause : attempt.notCommittedError(cause));
        }
    }

    @Override
    public Result afterBody(Result result) {
        try {
            return ownTransaction == null && attempt.queryState(Attempt::hasBegun) ? recordSuccess(result) : result;
        } catch (RuntimeException | Error failure) {
            return new Result(result.value(), failure);
        }
    }

    private Result recordSuccess(Result result) {
        Map<String, AttemptInTransaction> waiting = components.owner().attemptsInTransactions;
        Journal.Transaction enclosingTransaction =
                call.isAsync() ? null : components.journal().transaction();
        if (enclosingTransaction != null) {
            // Check again before the commit, because the caller may catch the exception thrown here
            enclosingTransaction.beforeCommit(attempt::ensureNotAborted);
            waiting.put(attempt.id, new AttemptInTransaction(enclosingTransaction, null));
        }
        if (result.failure() != null || call.isCancelled()) {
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
        waiting.computeIfPresent(attempt.id, (id, known) -> new AttemptInTransaction(known.transaction(), success));
        return result;
    }

    /** Retries until the operation's deadline, so that the operation survives a short outage. */
    private void recordSuccessWithoutTransaction(End success) {
        Duration timeout =
                call.remaining().orElse(components.context().settings().lease());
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

    @Override
    public void onEnded() {
        components.owner().attemptsInTransactions.remove(attempt.id);
        try {
            components.attemptCloser().close(attempt, call.hasSucceeded() ? deferredSuccess : null);
        } finally {
            attempt.locks.release();
        }
    }

    @Override
    public String attemptId() {
        return attempt.rootId();
    }
}
