package io.coordination.journal;

import io.coordination.lock.internal.LeaseOwner;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * This process in its role as the owner of {@linkplain Attempt attempts} (runs of durable operations). Tracks its lease
 * and the attempts that it is currently running or undoing. Thread-safe.
 */
final class Owner {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /**
     * An attempt that this process is running or undoing.
     *
     * @param owners those whose waits keep it from ending
     */
    record ActiveAttempt(Supplier<List<LeaseOwner>> owners, CompletableFuture<Boolean> end) {}

    /** The owner id. It is random, so that correctness does not depend on a node id. */
    final String id = new SecureNonces().hex().substring(0, 20);

    final LongAdder recoveredCount = new LongAdder();
    final LongAdder storedResultCount = new LongAdder();
    final LongAdder refusedCount = new LongAdder();

    /** The attempts that wait for their callers' transactions, by id. */
    final Map<String, AttemptInTransaction> attemptsInTransactions = new ConcurrentHashMap<>();

    private final JournalContext context;
    private final OwnerLease lease;
    private final SerialTask heartbeat;
    private final AtomicLong attemptCounter = new AtomicLong();
    private final Map<String, ActiveAttempt> activeAttempts = new ConcurrentHashMap<>();

    private volatile boolean isPaused;

    /** Whether the heartbeat has noticed the pause. It then runs only while an attempt is active. */
    private volatile boolean isResting;

    Owner(JournalContext context) {
        this.context = context;
        this.lease = new OwnerLease(context.settings().lease());
        this.heartbeat = context.createTask("The lease of durable operations", this::sendHeartbeat);
    }

    void start() {
        heartbeat.request();
    }

    void close() {
        heartbeat.cancel();
    }

    void setPaused(boolean value) {
        isPaused = value;
    }

    private void sendHeartbeat() {
        isResting = isPaused;
        if (isResting && activeAttempts.isEmpty()) {
            return;
        }
        heartbeat.requestAfter(context.settings().pollInterval());
        renewLease();
    }

    private void renewLease() {
        Moment sentAt = context.time().now();
        try {
            context.journal().get().renew(id, context.settings().lease());
        } catch (RuntimeException failure) {
            lease.onRenewalFailed();
            throw failure;
        }
        lease.onRenewed(sentAt, context.time().now());
    }

    /**
     * Renews the lease if it has expired, because other instances would otherwise take over new work immediately.
     * Returns a marker for {@link #isLeaseHeldSince}.
     */
    long ensureLeaseHeld() {
        Moment now = context.time().now();
        synchronized (lease) {
            if (lease.isHeld(now)) {
                return lease.generation();
            }
        }
        start();
        renewLease();
        return lease.generation();
    }

    boolean isLeaseHeldSince(long leaseMarker) {
        return lease.isHeldSince(leaseMarker, context.time().now());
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
        return (!root.isOwnerAlive() || owner.equals(id)) && mayTakeOver(Intent.attemptIdOf(root.id()), owner);
    }

    /** Returns the id of a new attempt, which is active in this process until {@link #deactivate} is called. */
    String newAttempt(Supplier<List<LeaseOwner>> owners) {
        String attempt = id + HexFormat.of().toHexDigits(attemptCounter.incrementAndGet(), 12);
        tryActivate(attempt, owners);
        return attempt;
    }

    long startedAttemptCount() {
        return attemptCounter.get();
    }

    /** Marks the attempt as active in this process. Returns false if it is already active. */
    boolean tryActivate(String attempt, Supplier<List<LeaseOwner>> owners) {
        boolean isActivated =
                activeAttempts.putIfAbsent(attempt, new ActiveAttempt(owners, new CompletableFuture<>())) == null;
        if (isResting) {
            heartbeat.request();
        }
        return isActivated;
    }

    void deactivate(String attempt) {
        ActiveAttempt active = activeAttempts.remove(attempt);
        if (active != null) {
            active.end.complete(true);
        }
    }

    /** The progress of an attempt that this process has begun. */
    Progress runningProgress() {
        return new Progress(Progress.State.OPEN, id, 0, 0, "", Duration.ZERO);
    }

    /** Marks an attempt as stuck while its rollback is still running in this process. */
    void reportHangingRollback(String rootId, Progress progress, String problem) {
        log.warn("{} Its operation is stuck until the rollback ends.", problem);
        try {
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
        Progress running = runningProgress();
        Progress released = problem.isEmpty()
                ? running.released("", Duration.ZERO)
                : running.withTryCounted().released(problem, context.settings().backoff(1));
        journal.replace(rootId, running, released);
    }

    @Nullable
    ActiveAttempt findActive(String attempt) {
        return activeAttempts.get(attempt);
    }

    Set<String> activeAttemptIds() {
        return Set.copyOf(activeAttempts.keySet());
    }
}
