package io.coordination.journal;

import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationBody;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.coordination.operation.internal.WorksForOperation;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds {@linkplain Attempt attempts} (runs of durable operations) that no live process is working on, and undoes a
 * bounded number of them at a time. Thread-safe.
 */
final class Recovery {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The name of the operations in which the rollbacks of a takeover run. */
    private static final String OPERATION_NAME = "recovery";

    private static final int PAGE_SIZE = 200;

    /** The number of unreadable attempts that are read again on each poll. */
    private static final int UNKNOWN_PAGE_SIZE = 20;

    private static final Duration STATISTICS_MAX_AGE = Duration.ofMinutes(2);

    private final JournalContext context;
    private final Owner owner;
    private final DefinitionRegistry definitions;
    private final Takeover takeover;
    private final SerialTask statisticsTask;
    private final SerialTask scanTask;
    private final SerialTask cleanupTask;
    private final Semaphore slots;
    private final Set<String> recoveriesInProgress = ConcurrentHashMap.newKeySet();
    private volatile boolean isRunning;
    private volatile Journal.Statistics statistics = new Journal.Statistics(Set.of(), 0, 0, 0);
    private volatile @Nullable Long statisticsUpdatedAtNanos;
    private volatile boolean hasQueriedStatistics;
    private String unknownCursor = "";

    Recovery(JournalContext context, Owner owner, DefinitionRegistry definitions, Takeover takeover) {
        this.context = context;
        this.owner = owner;
        this.definitions = definitions;
        this.takeover = takeover;
        this.slots = new Semaphore(context.settings().recoveryConcurrency());
        this.statisticsTask = context.createTask("The statistics query of durable operations", this::refreshStatistics);
        this.scanTask = context.createTask("The recovery of durable operations", this::scan);
        this.cleanupTask = context.createTask("The cleanup of durable operations", this::cleanUp);
    }

    void start() {
        isRunning = true;
        owner.setPaused(false);
        poll();
    }

    void stop() {
        isRunning = false;
        owner.setPaused(true);
    }

    /** Polls immediately, and periodically from then on. */
    void poll() {
        if (isRunning && !definitions.isEmpty()) {
            owner.start();
            statisticsTask.request();
            scanTask.request();
            cleanupTask.requestAfter(context.settings().pollInterval());
        }
    }

    Journal.Statistics latestStatistics() {
        return statistics;
    }

    /**
     * Whether the statistics are recent enough. The maximum age is at least the lease duration, because a long lease
     * makes polls less frequent.
     */
    boolean hasCurrentStatistics() {
        Long updatedAt = statisticsUpdatedAtNanos;
        long maxAge = Math.max(
                STATISTICS_MAX_AGE.toNanos(), context.settings().lease().toNanos());
        return updatedAt != null && context.time().nanos() - updatedAt <= maxAge;
    }

    /**
     * Whether the first statistics query is still pending. Until then, any lock may have an open attempt. A failed
     * query also ends this state, so that an outage does not cause all lock requests to be rejected.
     */
    boolean isAwaitingFirstStatistics() {
        return !hasQueriedStatistics && isRunning && !definitions.isEmpty();
    }

    private void refreshStatistics() {
        if (isRunning) {
            statisticsTask.requestAfter(context.settings().pollInterval());
            try {
                statistics = context.journal().get().survey();
                statisticsUpdatedAtNanos = context.time().nanos();
                definitions.addLockNames(statistics.lockNames());
            } finally {
                hasQueriedStatistics = true;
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
            String cursor = "";
            do {
                cursor = scanPage(Progress.State.OPEN, cursor, PAGE_SIZE);
            } while (!cursor.isEmpty() && isRunning);
            unknownCursor = scanPage(Progress.State.UNKNOWN, unknownCursor, UNKNOWN_PAGE_SIZE);
        }
    }

    /** Returns the cursor for the next page, or an empty string after the last page. */
    private String scanPage(Progress.State state, String after, int size) {
        // Collect the active attempts before the query, so that an attempt that ends during the query is not mistaken
        // for an orphan
        Set<String> activeAttempts = owner.activeAttemptIds();
        Map<String, String> page = context.journal().get().due(state, owner.id, after, size + activeAttempts.size());
        String cursor = "";
        for (Map.Entry<String, String> root : page.entrySet()) {
            cursor = root.getKey();
            String attempt = Intent.attemptIdOf(cursor);
            if (isRunning
                    && !activeAttempts.contains(attempt)
                    && owner.mayTakeOver(attempt, root.getValue())
                    && recoveriesInProgress.add(attempt)) {
                slots.acquireUninterruptibly();
                startRecovery(attempt);
            }
        }
        return page.size() < size + activeAttempts.size() ? "" : cursor;
    }

    private void startRecovery(String attempt) {
        Runnable releaseSlot = () -> {
            recoveriesInProgress.remove(attempt);
            slots.release();
        };
        try {
            context.workers().execute(() -> {
                try {
                    recover(attempt);
                } catch (InterruptedException | RuntimeException failure) {
                    log.debug("Failed to recover the attempt {}; a later scan will find it again", attempt, failure);
                } finally {
                    releaseSlot.run();
                }
            });
        } catch (RuntimeException | Error ex) {
            releaseSlot.run();
            throw ex;
        }
    }

    /** Recovers the attempt in an operation with the original operation's key, ahead of any waiting operations. */
    private void recover(String id) throws InterruptedException {
        StoredAttempt attempt = context.readAttempt(id);
        if (isRunning
                && attempt.isOpen()
                && !attempt.isBackingOff()
                && owner.isOrphan(attempt)
                && takeover.closeWithoutRollback(attempt).isEmpty()) {
            Operation<Takeover.Outcome> recovery = createRecoveryOperation(new WorksForOperation<>(
                            attempt.root().intent().operationId(), asRollback(() -> takeover.undoOrphan(attempt))))
                    .withPriority(Priority.CRITICAL)
                    // A rollback may wait for a row locked by a paused owner, and an interrupt cannot end that wait
                    .withOptions(options -> options.withTimeout(recoveryTimeout(attempt))
                            .withInterrupt(false)
                            .withCancelGrace(Duration.ZERO)
                            .withOnAbandoned(OnAbandoned.RELEASE_SLOT));
            String key = attempt.root().intent().key();
            context.executor().get().execute(key.isEmpty() ? recovery : recovery.withKey(key));
        }
    }

    private Duration recoveryTimeout(StoredAttempt attempt) {
        Duration total = attempt.stepsToUndo().stream()
                .map(step -> step.intent().rollbackTimeout())
                .reduce(context.settings().lease(), Duration::plus);
        return Collections.min(List.of(total, OperationOptions.LONGEST));
    }

    private static <T extends @Nullable Object> Operation<T> createRecoveryOperation(OperationBody<T> body) {
        return Operation.of(OPERATION_NAME, body)
                .withOptions(options -> OperationOptions.defaults()
                        .asConfigured()
                        .withTimeout(null)
                        .withQueueTimeout(null)
                        .withCancelGrace(options.cancelGrace()));
    }

    private static <T extends @Nullable Object> OperationBody<T> asRollback(Callable<T> work) {
        return operationContext -> {
            InterceptedCall call = InterceptedCall.of(operationContext);
            if (call != null) {
                call.markAsRollback();
            }
            return work.call();
        };
    }

    /**
     * Recovers an orphaned attempt on behalf of a caller that needs its operation id. Returns whether the attempt is
     * now closed.
     */
    boolean recoverForCaller(OperationContext caller, StoredAttempt attempt) throws InterruptedException {
        Optional<Takeover.Outcome> outcome = takeover.closeWithoutRollback(attempt);
        if (outcome.isPresent()) {
            return outcome.get() instanceof Takeover.Closed;
        }
        // Another thread has neither the transaction nor the user of the caller
        var rollback = new FutureTask<>(() -> callWithinOperation(caller, () -> takeover.undoOrphan(attempt)));
        context.workers().execute(rollback);
        try {
            return rollback.get(Takeover.CALLER_TIMEOUT.toSeconds(), TimeUnit.SECONDS) instanceof Takeover.Closed;
        } catch (ExecutionException | TimeoutException failure) {
            log.debug(
                    "The operation {} was not recovered",
                    attempt.root().intent().operationId(),
                    failure);
            return false;
        }
    }

    /**
     * Runs the work as a nested operation of the caller, if there is one. A rollback may call operations while the
     * waiting caller occupies the only execution slot.
     */
    static <T extends @Nullable Object> T callWithinOperation(@Nullable OperationContext caller, Callable<T> work)
            throws Exception {
        return caller == null ? work.call() : caller.execute(createRecoveryOperation(asRollback(work)));
    }
}
