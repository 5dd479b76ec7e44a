package io.coordination.journal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * This process in its role as the owner of attempts. Tracks its lease and the attempts that it is currently running or
 * undoing. Thread-safe.
 */
final class Owner {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The owner id. It is random, so that correctness does not depend on a node id. */
    final String id = new SecureNonces().hex().substring(0, 20);

    final LongAdder recovered = new LongAdder();
    final LongAdder storedResults = new LongAdder();
    final LongAdder refused = new LongAdder();

    /**
     * One callback for each thread that waits for a guarded lock inside a transaction. Calling it rejects that waiter.
     */
    final Set<Consumer<String>> waitersInTransactions = ConcurrentHashMap.newKeySet();

    private final JournalContext context;
    private final OwnerLease lease;
    private final SerialTask heartbeat;
    private final AtomicLong attempts = new AtomicLong();
    private final Map<String, CompletableFuture<Boolean>> activeAttempts = new ConcurrentHashMap<>();

    Owner(JournalContext context) {
        this.context = context;
        this.lease = new OwnerLease(context.settings().lease());
        this.heartbeat = context.task("The lease of durable operations", this::sendHeartbeat);
    }

    void start() {
        heartbeat.request();
    }

    void close() {
        Object unused = heartbeat.stop();
    }

    private void sendHeartbeat() {
        heartbeat.requestAfter(context.settings().pollInterval());
        renew();
    }

    private void renew() {
        Moment sentAt = context.time().now();
        try {
            context.journal().get().renew(id, context.settings().lease());
        } catch (RuntimeException failure) {
            synchronized (lease) {
                lease.failed();
            }
            throw failure;
        }
        Moment now = context.time().now();
        synchronized (lease) {
            lease.renewed(sentAt, now);
        }
    }

    /**
     * Renews the lease if it has expired, because other instances would otherwise take over new work immediately.
     * Returns a marker for {@link #isLeaseHeldSince}.
     */
    long holdLease() {
        Moment now = context.time().now();
        synchronized (lease) {
            if (lease.isHeld(now)) {
                return lease.period();
            }
        }
        start();
        renew();
        synchronized (lease) {
            return lease.period();
        }
    }

    boolean isLeaseHeldSince(long mark) {
        Moment now = context.time().now();
        synchronized (lease) {
            return lease.isHeldSince(mark, now);
        }
    }

    /** Whether this process may take over an attempt, provided that no other live process owns it. */
    boolean mayTakeOver(String attempt, String owner) {
        Moment now = context.time().now();
        synchronized (lease) {
            return !activeAttempts.containsKey(attempt)
                    && (owner.isEmpty() || owner.equals(id) || lease.maySuspectOthers(now));
        }
    }

    /** Whether no process is working on the given open attempt. */
    boolean isOrphan(StoredAttempt attempt) {
        StoredStep root = attempt.root();
        String owner = root.progress().owner();
        return (!root.isOwnerAlive() || owner.equals(id)) && mayTakeOver(Intent.attemptOf(root.id()), owner);
    }

    /** Returns the id of a new attempt, which is active in this process until {@link #leave} is called. */
    String newAttempt() {
        String attempt = id + HexFormat.of().toHexDigits(attempts.incrementAndGet(), 12);
        boolean unused = enter(attempt);
        return attempt;
    }

    long startedAttemptCount() {
        return attempts.get();
    }

    /** Marks the attempt as active in this process. Returns false if it is already active. */
    boolean enter(String attempt) {
        return activeAttempts.putIfAbsent(attempt, new CompletableFuture<>()) == null;
    }

    void leave(String attempt) {
        CompletableFuture<Boolean> completion = activeAttempts.remove(attempt);
        if (completion != null) {
            completion.complete(true);
        }
    }

    /** The progress of an attempt that this process has begun. */
    Progress runningProgress() {
        return new Progress(Progress.State.OPEN, id, 0, 0, "", Duration.ZERO);
    }

    /** Marks an attempt as stuck while its rollback is still running in this process. */
    void reportHanging(String rootId, Progress progress, String problem) {
        log.warn("{} Its operation is stuck until the rollback ends.", problem);
        try {
            boolean unused =
                    context.journal().get().replace(rootId, progress, progress.delayed(problem, Duration.ZERO));
        } catch (RuntimeException failure) {
            log.debug("Failed to record the hanging rollback in the journal", failure);
        }
    }

    /**
     * Hands an attempt over to recovery. If replacing the progress fails, an instance has already taken the attempt
     * over after its body ended.
     */
    void release(String rootId, List<End> aborts, String problem) {
        Journal journal = context.journal().get();
        aborts.forEach(journal::end);
        Progress runningProgress = runningProgress();
        Progress released = problem.isEmpty()
                ? runningProgress.released("", Duration.ZERO)
                : runningProgress
                        .withTryCounted()
                        .released(problem, context.settings().backoff(1));
        boolean unused = journal.replace(rootId, runningProgress, released);
    }

    /** Waits until this process is no longer working on an attempt. Returns false on timeout. */
    boolean awaitInactive(String attempt, Duration timeout) throws InterruptedException {
        CompletableFuture<Boolean> completion = activeAttempts.get(attempt);
        try {
            return completion == null || completion.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException stillActive) {
            return false;
        }
    }

    Set<String> activeAttemptIds() {
        return Set.copyOf(activeAttempts.keySet());
    }
}
