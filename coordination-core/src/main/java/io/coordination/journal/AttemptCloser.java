package io.coordination.journal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Performs the final write for each {@linkplain Attempt attempt} that has ended in this process. It retries
 * indefinitely, because no other instance touches the attempts of a live owner. The backlog is bounded, because no
 * attempt begins while the journal is unavailable. Thread-safe.
 */
final class AttemptCloser {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** No caller waits for a successful attempt to be closed, so these writes are batched to save commits. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(100);

    private static final int BATCH_SIZE = 500;

    /** Beyond this limit, callers close their attempts themselves. */
    private static final int MAX_PENDING_SUCCESSES = 10_000;

    private record SuccessfulAttempt(String attempt, List<Change> changes) {}

    private final JournalContext context;
    private final Owner owner;
    private final Runnable recoveryTrigger;
    private final BlockingQueue<SuccessfulAttempt> successfulAttempts =
            new LinkedBlockingQueue<>(MAX_PENDING_SUCCESSES);
    private final Queue<Runnable> pendingRetries = new ConcurrentLinkedQueue<>();
    private final SerialTask writeTask;
    private final SerialTask retryTask;

    AttemptCloser(JournalContext context, Owner owner, Runnable recoveryTrigger) {
        this.context = context;
        this.owner = owner;
        this.recoveryTrigger = recoveryTrigger;
        this.writeTask = context.createTask("Cleaning up durable operations", this::closeSuccessfulAttempts);
        this.retryTask = context.createTask("Closing a durable operation", this::retry);
    }

    /**
     * Closes the attempt, retrying in the background if that fails.
     *
     * @param success a verdict that has yet to be written, or null if there is none
     */
    void close(RunningAttempt attempt, @Nullable End success) {
        if (!attempt.queryState(Attempt::hasBegun)) {
            // If an unconfirmed intent is committed later, recovery finds it
            owner.deactivate(attempt.id);
            return;
        }
        runOrRetry(attempt, () -> closeNow(attempt, success));
    }

    private void runOrRetry(RunningAttempt attempt, Runnable closeAction) {
        try {
            closeAction.run();
        } catch (RuntimeException | Error failure) {
            log.debug("Closing the operation {} failed and will be retried", attempt.operationId, failure);
            pendingRetries.add(closeAction);
            retryTask.requestAfter(BATCH_DELAY);
        }
    }

    private void closeNow(RunningAttempt attempt, @Nullable End success) {
        attempt.recordSkippedRollbacks();
        if (success != null) {
            attempt.commitSuccess(success);
            if (!attempt.queryState(Attempt::isDecided)) {
                throw attempt.notCommittedError(null);
            }
            if (attempt.queryState(Attempt::isTakenOver)) {
                log.warn(
                        "The operation {} will be rolled back although its caller's transaction was"
                                + " committed, because an instance had already taken it over for recovery.",
                        attempt.operationId);
            }
        }
        if (attempt.queryState(Attempt::needsReadBeforeClose)) {
            attempt.resolveVerdict();
        }
        Attempt.CloseAction closeAction = attempt.queryState(Attempt::close);
        if (closeAction instanceof Attempt.CloseAction.Write write) {
            if (attempt.queryState(Attempt::verdict) == Attempt.Verdict.SUCCESS
                    && successfulAttempts.offer(new SuccessfulAttempt(attempt.id, write.changes()))) {
                writeTask.requestAfter(BATCH_DELAY);
                return;
            }
            context.journal().get().write(write.changes());
            owner.deactivate(attempt.id);
            return;
        }
        if (closeAction instanceof Attempt.CloseAction.Release release) {
            owner.release(attempt.rootId(), release.aborts(), attempt.problem);
        }
        owner.deactivate(attempt.id);
        if (closeAction instanceof Attempt.CloseAction.RepeatRollbacks repeat
                && !repeat.steps().isEmpty()) {
            runOrRetry(attempt, () -> repeatRollbacks(attempt, repeat.steps()));
        } else {
            recoveryTrigger.run();
        }
    }

    private void repeatRollbacks(RunningAttempt attempt, List<Attempt.LateStep> steps) {
        if (new LateStepRecorder(context, owner).tryRecord(attempt, steps)) {
            recoveryTrigger.run();
        } else {
            pendingRetries.add(() -> repeatRollbacks(attempt, steps));
            retryTask.requestAfter(context.settings().pollInterval());
        }
    }

    private void retry() {
        RuntimeException lastFailure = null;
        for (int remaining = pendingRetries.size(); remaining > 0; remaining--) {
            Runnable closeAction = pendingRetries.remove();
            try {
                closeAction.run();
            } catch (RuntimeException failure) {
                pendingRetries.add(closeAction);
                lastFailure = failure;
            }
        }
        if (lastFailure != null) {
            throw lastFailure;
        }
    }

    /** Closes the queued successful attempts in batches. If a write fails, recovery finds and closes the attempts. */
    private void closeSuccessfulAttempts() {
        List<SuccessfulAttempt> batch = new ArrayList<>();
        while (successfulAttempts.drainTo(batch, BATCH_SIZE) > 0) {
            try {
                List<Change> changes = batch.stream()
                        .flatMap(success -> success.changes().stream())
                        .toList();
                context.journal().get().write(changes);
            } finally {
                batch.forEach(success -> owner.deactivate(success.attempt()));
            }
            if (batch.size() < BATCH_SIZE) {
                return;
            }
            batch.clear();
        }
    }

    CompletableFuture<?> flush() {
        return successfulAttempts.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.runAsync(this::closeSuccessfulAttempts, context.workers());
    }

    void close() {
        writeTask.cancel();
        retryTask.cancel();
    }
}
