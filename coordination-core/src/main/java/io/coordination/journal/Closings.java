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
 * Does the last write of each attempt that has ended in this process. It keeps trying, as no other instance looks at the attempts of a living owner.
 * No attempt begins while the journal is unavailable, so the waiting ones are bounded. Safe for any thread.
 */
final class Closings {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** No caller waits for the closing of a success. Collecting them saves commits. */
    private static final Duration DELAY = Duration.ofMillis(100);

    private static final int BATCH_SIZE = 500;

    /** Beyond this, callers close their attempts themselves. */
    private static final int MAXIMUM_WAITING = 10_000;

    private record Success(String attempt, List<Change> changes) {}

    private final JournalContext context;
    private final Owner owner;
    private final Runnable recoverNow;
    private final BlockingQueue<Success> successes = new LinkedBlockingQueue<>(MAXIMUM_WAITING);
    private final Queue<Runnable> failed = new ConcurrentLinkedQueue<>();
    private final SerialTask writing;
    private final SerialTask retrying;

    Closings(JournalContext context, Owner owner, Runnable recoverNow) {
        this.context = context;
        this.owner = owner;
        this.recoverNow = recoverNow;
        this.writing = context.task("The cleanup of durable operations", this::writeSuccesses);
        this.retrying = context.task("The end of a durable operation", this::retry);
    }

    /** @param success a verdict that is still to be written; null if there is none */
    void close(RunningAttempt attempt, @Nullable End success) {
        if (!attempt.ask(Attempt::hasBegun)) {
            // If an unanswered intent arrives after all, recovery finds it
            owner.leave(attempt.id);
            return;
        }
        Runnable closing = () -> closeNow(attempt, success);
        try {
            closing.run();
        } catch (RuntimeException | Error failure) {
            log.debug("The operation {} is closed later", attempt.operationId(), failure);
            failed.add(closing);
            retrying.requestAfter(DELAY);
        }
    }

    private void closeNow(RunningAttempt attempt, @Nullable End success) {
        if (success != null) {
            attempt.succeed(success);
            if (!attempt.ask(Attempt::isDecided)) {
                throw attempt.refusal(null);
            }
            if (attempt.ask(Attempt::isTakenOver)) {
                log.warn(
                        "The operation {} is undone although its caller's transaction was committed: an instance took it over first.",
                        attempt.operationId());
            }
        }
        if (attempt.ask(Attempt::closesAfterRead)) {
            attempt.learnVerdict();
        }
        Attempt.Closing closing = attempt.ask(Attempt::close);
        if (closing instanceof Attempt.Closing.Write write) {
            if (attempt.ask(Attempt::verdict) == Attempt.Verdict.SUCCESS
                    && successes.offer(new Success(attempt.id, write.changes()))) {
                writing.requestAfter(DELAY);
                return;
            }
            context.journal().get().write(write.changes());
            owner.leave(attempt.id);
            return;
        }
        if (closing instanceof Attempt.Closing.Release release) {
            release(attempt.rootId(), release.aborts(), attempt.problem());
        } else if (closing instanceof Attempt.Closing.Repeat repeat
                && !repeat.steps().isEmpty()) {
            repeat(attempt, repeat.steps());
        }
        owner.leave(attempt.id);
        recoverNow.run();
    }

    /** If the replacement fails, an instance has taken the attempt over after the end of its body, and does the same. */
    private void release(String rootId, List<End> aborts, String problem) {
        Journal journal = context.journal().get();
        aborts.forEach(journal::end);
        Progress running = new Progress(Progress.State.OPEN, owner.id, 0, 0, "", Duration.ZERO);
        Progress released = problem.isEmpty()
                ? running.released("", Duration.ZERO)
                : running.counted().released(problem, context.settings().backoff(1));
        boolean unused = journal.replace(rootId, running, released);
    }

    /**
     * Writes the steps as a new attempt, which recovery undoes. That attempt takes their operation ids again. If a later call has one, a rollback
     * that does not go by the attempt id would undo that call, and is left out.
     */
    private void repeat(RunningAttempt late, List<Attempt.Late> steps) {
        Journal journal = context.journal().get();
        String attempt = owner.newAttempt();
        try {
            long unused = owner.holdLease();
            List<End> aborts = new ArrayList<>();
            boolean isCalledAgain = false;
            for (int position = 0; position < steps.size(); position++) {
                Attempt.Late step = steps.get(position);
                String id = Intent.idOf(attempt, position);
                boolean takesId = step.intent().hasId() && !isCalledAgain;
                String holder =
                        takesId ? journal.begin(step.intent().copy(id, true, step.needsRollback()), owner.id) : "";
                if (!holder.equals(id)) {
                    isCalledAgain |= takesId && isLaterCall(holder, step.intent());
                    boolean isUndone = step.needsRollback() && (!isCalledAgain || step.usesAttemptId());
                    journal.begin(step.intent().copy(id, false, isUndone), owner.id);
                    if (step.needsRollback() && !isUndone) {
                        log.warn(
                                "The operation {} ran on after it was undone, and was called again since. Its rollback does not run again, as it would"
                                        + " undo the later call. Check for a late effect, and pass OperationContext.attemptId() to remote systems.",
                                step.intent().operationId());
                    }
                }
                if (!step.result().isEmpty()) {
                    aborts.add(End.abort(id, step.result()));
                }
            }
            log.info("The operation {} ran on after it was taken over, and is undone once more.", late.operationId());
            release(Intent.idOf(attempt, 0), aborts, "");
        } finally {
            owner.leave(attempt);
        }
    }

    /** The id may also be with the step itself, or with an earlier copy of it. */
    private boolean isLaterCall(String holder, Intent intent) {
        StoredStep step = context.journal().get().step(holder);
        return step != null && !step.intent().attemptId().equals(intent.attemptId());
    }

    private void retry() {
        RuntimeException last = null;
        for (int left = failed.size(); left > 0; left--) {
            Runnable closing = failed.remove();
            try {
                closing.run();
            } catch (RuntimeException failure) {
                failed.add(closing);
                last = failure;
            }
        }
        if (last != null) {
            throw last;
        }
    }

    /** If a write fails, recovery finds the attempts, and closes them. */
    private void writeSuccesses() {
        List<Success> batch = new ArrayList<>();
        while (successes.drainTo(batch, BATCH_SIZE) > 0) {
            try {
                context.journal()
                        .get()
                        .write(batch.stream()
                                .flatMap(success -> success.changes().stream())
                                .toList());
            } finally {
                batch.forEach(success -> owner.leave(success.attempt()));
            }
            if (batch.size() < BATCH_SIZE) {
                return;
            }
            batch.clear();
        }
    }

    CompletableFuture<?> flush() {
        return successes.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.runAsync(this::writeSuccesses, context.workers());
    }

    void close() {
        Object unused = writing.stop();
        unused = retrying.stop();
    }
}
