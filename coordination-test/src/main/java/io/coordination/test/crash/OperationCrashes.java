package io.coordination.test.crash;

import io.coordination.journal.DurableOperations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;

/**
 * Crashes a durable operation at a chosen step, as if its instance were killed. See {@link WithOperationCrashes}.
 *
 * <pre>{@code
 * crashes.crashAfter("charge", () -> shop.buy(order));   // charged, and nothing is undone yet
 * crashes.recover();                                     // refunded, with the arguments from the journal
 * }</pre>
 *
 * <p>After the crash, the operation commits no transaction, begins no durable step and runs no durable rollback. Its
 * thread gets an exception, so {@code catch} and {@code finally} blocks still run. A crashed operation that is not
 * undone by the end of the test is deleted from the journal.
 *
 * <p>Call this class from one thread at a time. The operation may run on any thread.
 */
public final class OperationCrashes {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Supplier<CrashingJournal> journal;
    private final DurableOperations operations;
    private final List<Crash> unrecoveredCrashes = new CopyOnWriteArrayList<>();

    OperationCrashes(Supplier<CrashingJournal> journal, DurableOperations operations) {
        this.journal = journal;
        this.operations = operations;
    }

    /**
     * Runs a call, and crashes its operation when a step has been written to the journal but its body has not started.
     *
     * @param step the name or id of a durable operation, either outermost or nested; the first match crashes
     * @param call the code to run, which must await any asynchronous work; the exception caused by the crash is ignored
     * @throws AssertionError if the call does not reach that point
     */
    public void crashBefore(String step, Executable call) {
        crash(new Crash(step, Crash.Point.BEFORE_BODY), call);
    }

    /**
     * Like {@link #crashBefore}, but crashes when the body of the step has returned and neither its success nor its
     * transaction has been committed.
     */
    public void crashAfter(String step, Executable call) {
        crash(new Crash(step, Crash.Point.AFTER_BODY), call);
    }

    private void crash(Crash crash, Executable call) {
        if (!operations.isInUse()) {
            throw new IllegalStateException(
                    "The application must have a durable operation to crash. Add durable = true to @AtomicOperation.");
        }
        if (journal.get().transaction() != null) {
            throw new IllegalStateException(
                    "The test must not crash an operation within its own transaction, because the"
                            + " operation ends only when that transaction does."
                            + " Remove @Transactional from the test, or begin the transaction within the call.");
        }
        Throwable failure = null;
        journal.get().planCrash(crash);
        try {
            call.execute();
        } catch (Throwable thrown) {
            failure = thrown;
        } finally {
            journal.get().planCrash(null);
        }
        if (crash.attempt() == null) {
            throw new AssertionError(
                    "The call has not reached the point " + crash
                            + ". That step must be durable, and the call must await it.",
                    failure);
        }
        unrecoveredCrashes.add(crash);
    }

    /**
     * Rolls back the crashed operations from the journal, without waiting for a lease to expire. Returns when their
     * rollbacks have run, and their ids and locks are free.
     *
     * @throws AssertionError if a rollback fails or takes more than 30 s; calling this method again retries immediately
     */
    public void recover() {
        for (Crash crash : List.copyOf(unrecoveredCrashes)) {
            if (!crash.recovery.getNow("").isEmpty()) {
                crash.recovery = new CompletableFuture<>();
                operations.retry(Objects.requireNonNull(crash.attempt()));
            }
            crash.isHidden = false;
            String problem = awaitRecovery(crash);
            if (!problem.isEmpty()) {
                throw new AssertionError("The operation that crashed " + crash + " was not undone. " + problem);
            }
            unrecoveredCrashes.remove(crash);
        }
    }

    /** Triggers polls repeatedly, because a poll skips an operation whose body or previous rollback is still ending. */
    private String awaitRecovery(Crash crash) {
        CompletableFuture<String> recovery = crash.recovery;
        for (long polls = RECOVERY_TIMEOUT.dividedBy(POLL_INTERVAL); polls > 0; polls--) {
            operations.startRecovery();
            try {
                return recovery.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException notFinished) {
                // Polls again
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return "The test was interrupted.";
            }
        }
        return "Its recovery did not finish within " + RECOVERY_TIMEOUT.toSeconds()
                + " s. Its body must have returned, and its locks must be free.";
    }

    void reset() {
        unrecoveredCrashes.forEach(crash -> journal.get().discard(Objects.requireNonNull(crash.attempt())));
        unrecoveredCrashes.clear();
    }
}
