package io.coordination.journal;

import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Finds attempts that no live process is working on, and undoes a bounded number of them at a time. Thread-safe. */
final class Recovery {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The name of the operations in which the rollbacks of a takeover run. */
    private static final String NAME = "recovery";

    private static final int PAGE_SIZE = 200;

    /** The number of unreadable attempts that are read again on each poll. */
    private static final int UNKNOWN_PAGE_SIZE = 20;

    /** The maximum time that a caller waits for the rollbacks of other operations. */
    static final Duration CALLER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration SURVEY_LIFETIME = Duration.ofMinutes(2);

    private final JournalContext context;
    private final Owner owner;
    private final Definitions definitions;
    private final Takeover takeover;
    private final SerialTask surveyTask;
    private final SerialTask scanTask;
    private final SerialTask cleanupTask;
    private final Semaphore slots;
    private final Set<String> started = ConcurrentHashMap.newKeySet();
    private volatile boolean isRunning;
    private volatile Journal.Survey survey = new Journal.Survey(Set.of(), 0, 0, 0);
    private volatile @Nullable Long surveyedAtNanos;
    private volatile boolean hasTriedSurvey;
    private String unknownCursor = "";

    Recovery(JournalContext context, Owner owner, Definitions definitions, Takeover takeover) {
        this.context = context;
        this.owner = owner;
        this.definitions = definitions;
        this.takeover = takeover;
        this.slots = new Semaphore(context.settings().recoveryConcurrency());
        this.surveyTask = context.task("The statistics query of durable operations", this::survey);
        this.scanTask = context.task("The recovery of durable operations", this::scan);
        this.cleanupTask = context.task("The cleanup of durable operations", this::cleanUp);
    }

    void start() {
        isRunning = true;
        poll();
    }

    void stop() {
        isRunning = false;
    }

    /** Polls immediately, and periodically from then on. */
    void poll() {
        if (isRunning && !definitions.isEmpty()) {
            owner.start();
            surveyTask.request();
            scanTask.request();
            cleanupTask.requestAfter(context.settings().pollInterval());
        }
    }

    Journal.Survey lastSurvey() {
        return survey;
    }

    /**
     * Whether the statistics are recent enough. The maximum age is at least the lease duration, because a long lease
     * makes polls less frequent.
     */
    boolean isSurveyCurrent() {
        Long surveyedAt = surveyedAtNanos;
        long lifetime =
                Math.max(SURVEY_LIFETIME.toNanos(), context.settings().lease().toNanos());
        return surveyedAt != null && context.time().nanos() - surveyedAt <= lifetime;
    }

    /**
     * Whether the first statistics query is still pending. Until then, any lock may have an open attempt. A failed
     * query also ends this state, so that an outage does not cause all lock requests to be rejected.
     */
    boolean awaitsFirstSurvey() {
        return !hasTriedSurvey && isRunning && !definitions.isEmpty();
    }

    private void survey() {
        if (isRunning) {
            surveyTask.requestAfter(context.settings().pollInterval());
            try {
                survey = context.journal().get().survey();
                surveyedAtNanos = context.time().nanos();
                definitions.addLockNames(survey.lockNames());
            } finally {
                hasTriedSurvey = true;
            }
        }
    }

    private void cleanUp() {
        if (isRunning) {
            boolean hasMore = context.journal().get().cleanUp();
            cleanupTask.requestAfter(
                    hasMore ? Duration.ZERO : context.settings().lease().dividedBy(2));
        }
    }

    private void scan() {
        if (isRunning) {
            scanTask.requestAfter(context.settings().pollInterval());
            String last = "";
            do {
                last = scanPage(Progress.State.OPEN, last, PAGE_SIZE);
            } while (!last.isEmpty() && isRunning);
            unknownCursor = scanPage(Progress.State.UNKNOWN, unknownCursor, UNKNOWN_PAGE_SIZE);
        }
    }

    /** Returns the cursor for the next page, or an empty string after the last page. */
    private String scanPage(Progress.State state, String after, int size) {
        // An attempt that ends during the query is not an orphan
        Set<String> activeAttempts = owner.activeAttemptIds();
        Map<String, String> page = context.journal().get().due(state, owner.id, after, size + activeAttempts.size());
        String last = "";
        for (Map.Entry<String, String> root : page.entrySet()) {
            last = root.getKey();
            String attempt = Intent.attemptOf(last);
            if (isRunning
                    && !activeAttempts.contains(attempt)
                    && owner.mayTakeOver(attempt, root.getValue())
                    && started.add(attempt)) {
                slots.acquireUninterruptibly();
                start(attempt);
            }
        }
        return page.size() < size + activeAttempts.size() ? "" : last;
    }

    private void start(String attempt) {
        Runnable end = () -> {
            started.remove(attempt);
            slots.release();
        };
        try {
            context.workers().execute(() -> {
                try {
                    recover(attempt);
                } catch (InterruptedException | RuntimeException failure) {
                    log.debug("Failed to recover the attempt {}; a later scan will find it again", attempt, failure);
                } finally {
                    end.run();
                }
            });
        } catch (RuntimeException | Error ex) {
            end.run();
            throw ex;
        }
    }

    /** Recovers the attempt in an operation with the original operation's key, ahead of any waiting operations. */
    private void recover(String id) throws InterruptedException {
        StoredAttempt attempt = context.read(id);
        if (isRunning
                && attempt.isOpen()
                && !attempt.isWaiting()
                && owner.isOrphan(attempt)
                && takeover.closeWithoutRollback(attempt) == null) {
            Operation<String> recovery = operation(() -> takeover.undoOrphan(attempt))
                    .withPriority(Priority.CRITICAL)
                    // A rollback may wait for a row locked by a paused owner, and an interrupt cannot end that wait
                    .withOptions(options -> options.withTimeout(timeoutOf(attempt))
                            .withInterrupt(false)
                            .withCancelGrace(Duration.ZERO)
                            .withOnAbandoned(OnAbandoned.RELEASE_SLOT));
            String key = attempt.root().intent().key();
            Object unused = context.executor().get().execute(key.isEmpty() ? recovery : recovery.withKey(key));
        }
    }

    private Duration timeoutOf(StoredAttempt attempt) {
        Duration total = attempt.stepsToUndo().stream()
                .map(step -> step.intent().rollbackTimeout())
                .reduce(context.settings().lease(), Duration::plus);
        return Collections.min(List.of(total, OperationOptions.LONGEST));
    }

    private static <T extends @Nullable Object> Operation<T> operation(Callable<T> work) {
        return Operation.<T>of(NAME, running -> {
                    InterceptedCall call = InterceptedCall.of(running);
                    if (call != null) {
                        call.markAsRollback();
                    }
                    return work.call();
                })
                .withOptions(options -> OperationOptions.defaults().withTimeout(null));
    }

    /**
     * Recovers an orphaned attempt on behalf of a caller that needs its operation id. Returns whether the attempt is
     * now closed.
     */
    boolean recoverFor(OperationContext caller, StoredAttempt attempt) throws InterruptedException {
        String problem = takeover.closeWithoutRollback(attempt);
        if (problem != null) {
            return problem.isEmpty();
        }
        try {
            return runFor(caller, () -> takeover.undoOrphan(attempt))
                    .get(CALLER_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .isEmpty();
        } catch (ExecutionException | TimeoutException failure) {
            log.debug(
                    "The operation {} was not recovered",
                    attempt.root().intent().operationId(),
                    failure);
            return false;
        }
    }

    /** Runs rollbacks on another thread, which has neither the transaction nor the user of the caller. */
    private <T extends @Nullable Object> CompletableFuture<T> runFor(OperationContext caller, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        context.workers().execute(() -> {
            try {
                result.complete(callInTurnOf(caller, work));
            } catch (Exception | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /**
     * Runs the work as a nested operation of the caller, if there is one. A rollback may call operations while the
     * waiting caller occupies the only execution slot.
     */
    static <T extends @Nullable Object> T callInTurnOf(@Nullable OperationContext caller, Callable<T> work)
            throws Exception {
        return caller == null ? work.call() : caller.execute(operation(work));
    }
}
