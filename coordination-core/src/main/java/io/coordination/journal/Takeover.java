package io.coordination.journal;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Takes over and rolls back open attempts (executions of a durable operation) on the calling thread: acquires their
 * locks, commits the verdict (the record that a step is aborted), claims the attempts, and runs their rollbacks.
 * Thread-safe.
 */
final class Takeover {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The maximum time that a caller waits for the rollbacks of other operations. */
    static final Duration CALLER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration INDEFINITE_DELAY = Duration.ofDays(3_650);
    private static final Outcome CLOSED = new Closed();
    private static final StillOpen BUSY = new StillOpen("Another instance or thread is working on it.");

    /** The state in which a takeover has left its attempts. */
    sealed interface Outcome {}

    record Closed() implements Outcome {}

    /** Another thread or instance has changed the attempt since it was read, and no rollback has run. */
    record Outdated() implements Outcome {}

    /** @param neededLocks all locks of the attempt if one of them is busy, and otherwise none */
    record StillOpen(String problem, Set<Resource> neededLocks) implements Outcome {

        StillOpen(String problem) {
            this(problem, Set.of());
        }
    }

    private final JournalContext context;
    private final Owner owner;
    private final RollbackRunner rollbackRunner;
    private final ThreadLocal<Boolean> isAcquiring = ThreadLocal.withInitial(() -> false);

    Takeover(JournalContext context, Owner owner, DefinitionRegistry definitions) {
        this.context = context;
        this.owner = owner;
        this.rollbackRunner = new RollbackRunner(context, owner, definitions, new FailureLog(log));
    }

    static DurableOperationException unfinishedError(String subject, String operationId, String problem) {
        return new DurableOperationException(
                DurableOperationException.Reason.UNFINISHED,
                subject + " cannot be used until the operation " + operationId + " is undone. " + problem
                        + " Try again later, or retry or resolve that operation on the coordination page.",
                null);
    }

    /**
     * Returns whether the calling thread is acquiring locks for a takeover. {@link LockGuard} does not check those
     * acquisitions.
     */
    boolean isAcquiring() {
        return isAcquiring.get();
    }

    /**
     * Closes an attempt that has succeeded, or reports an attempt that this instance cannot read. Returns empty if the
     * attempt needs {@link #undoOrphan}.
     */
    Optional<Outcome> closeWithoutRollback(StoredAttempt attempt) {
        if (attempt.hasSucceeded() && attempt.stepsToUndo().isEmpty()) {
            context.journal().get().write(attempt.closingChanges());
            return Optional.of(CLOSED);
        }
        try {
            rollbackRunner.read(attempt);
            return Optional.empty();
        } catch (RollbackRunner.UnreadableStepException unreadable) {
            return Optional.of(reportUnreadable(attempt, attempt.root().progress(), unreadable));
        }
    }

    /** Rolls back an orphaned attempt. Does not wait for a busy lock, because its holder rolls the attempt back. */
    Outcome undoOrphan(StoredAttempt attempt) throws InterruptedException {
        Map<Resource, Lease> heldLeases = new LinkedHashMap<>();
        try {
            if (attempt.locks().isEmpty()) {
                return undo(attempt, heldLeases);
            }
            if (!tryAcquire(attempt.locks(), heldLeases)) {
                return BUSY;
            }
            // Later attempts of the same holder are undone first
            UnfinishedAttempt remaining = undoOpenAttempts(heldLeases, Set.of());
            return remaining == null ? CLOSED : new StillOpen(remaining.problem());
        } finally {
            Leases.closeAndWait(heldLeases.values());
        }
    }

    /**
     * An attempt that is still open.
     *
     * @param active null unless this process is still working on it
     */
    record UnfinishedAttempt(
            String operationId, String problem, Set<Resource> neededLocks, Owner.@Nullable ActiveAttempt active) {}

    /**
     * Rolls back the attempts that earlier holders of these locks have left open, whether or not their owners are
     * alive. Returns null if none remains open.
     *
     * @param ownAttempts the attempts of the current holder, which are skipped
     */
    @Nullable
    UnfinishedAttempt undoOpenAttempts(Map<Resource, Lease> heldLeases, Set<String> ownAttempts)
            throws InterruptedException {
        for (String id : attemptsHoldingLocks(heldLeases.keySet(), ownAttempts)) {
            UnfinishedAttempt unfinished = undoOpenAttempt(id, heldLeases);
            if (unfinished != null) {
                return unfinished;
            }
        }
        return null;
    }

    private @Nullable UnfinishedAttempt undoOpenAttempt(String id, Map<Resource, Lease> heldLeases)
            throws InterruptedException {
        while (true) {
            Owner.ActiveAttempt active = owner.findActive(id);
            StoredAttempt attempt = context.readAttempt(id);
            if (!attempt.isOpen()) {
                return null;
            }
            Outcome outcome = active == null ? undoForLockHolder(attempt, heldLeases) : BUSY;
            if (outcome instanceof StillOpen open && context.readAttempt(id).isOpen()) {
                return new UnfinishedAttempt(
                        attempt.root().intent().operationId(), open.problem(), open.neededLocks(), active);
            }
            if (outcome instanceof Closed) {
                return null;
            }
        }
    }

    List<String> attemptsHoldingLocks(Collection<Resource> locks, Set<String> ownAttempts) {
        return context.journal().get().attemptsHoldingLocks(locks).stream()
                .filter(id -> !ownAttempts.contains(id))
                .toList();
    }

    private Outcome undoForLockHolder(StoredAttempt attempt, Map<Resource, Lease> heldLeases)
            throws InterruptedException {
        Optional<Outcome> outcome = closeWithoutRollback(attempt);
        if (outcome.isPresent()) {
            return outcome.get();
        }
        return attempt.isBackingOff() ? new StillOpen(attempt.root().progress().problem()) : undo(attempt, heldLeases);
    }

    private Outcome undo(StoredAttempt initialSnapshot, Map<Resource, Lease> alreadyHeld) throws InterruptedException {
        String id = Intent.attemptIdOf(initialSnapshot.root().id());
        if (!owner.tryActivate(id, List::of)) {
            return new Outdated();
        }
        // The claim is a compare-and-set against the progress that triggered this takeover
        Progress observed = initialSnapshot.root().progress();
        Map<Resource, Lease> heldLeases = new LinkedHashMap<>(alreadyHeld);
        try {
            StoredAttempt attempt = initialSnapshot;
            while (attempt.isOpen()) {
                if (!tryAcquire(attempt.locks(), heldLeases)) {
                    return new StillOpen(BUSY.problem(), attempt.locks());
                }
                List<End> aborts = attempt.missingAborts();
                if (aborts.isEmpty()) {
                    return claimAndUndo(attempt, observed, heldLeases);
                }
                if (aborts.stream().map(context.journal().get()::end).anyMatch(Objects::isNull)) {
                    return reportOpenTransaction(attempt, observed);
                }
                attempt = context.readAttempt(id);
            }
            if (attempt.steps().isEmpty()) {
                // The owner had already deleted the attempt and its verdict, so the verdict inserted by this takeover
                // must be deleted too
                List<Change> deletions = initialSnapshot.steps().stream()
                        .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                        .toList();
                context.journal().get().write(deletions);
            }
            return CLOSED;
        } finally {
            heldLeases.keySet().removeAll(alreadyHeld.keySet());
            Leases.closeAndWait(heldLeases.values());
            owner.deactivate(id);
        }
    }

    private Outcome claimAndUndo(StoredAttempt attempt, Progress observed, Map<Resource, Lease> heldLeases) {
        Journal journal = context.journal().get();
        String rootId = attempt.root().id();
        List<RollbackRunner.UndoableStep> steps;
        try {
            steps = rollbackRunner.read(attempt);
        } catch (RollbackRunner.UnreadableStepException unreadable) {
            return reportUnreadable(attempt, observed, unreadable);
        }
        if (attempt.hasCrashedTooOften()) {
            String problem = "The last " + observed.crashes()
                    + " attempts to undo it reported no outcome, so the rollback may be crashing its instance."
                    + " Only an operator can start another attempt.";
            return reportStuck(attempt, observed, observed.delayed(problem, INDEFINITE_DELAY));
        }
        long leaseMarker = owner.ensureLeaseHeld();
        Progress claim = observed.claimedBy(owner.id);
        if (!steps.isEmpty() && !journal.replace(rootId, observed, claim)) {
            return new Outdated();
        }
        String problem = "";
        for (RollbackRunner.UndoableStep step : steps) {
            if (!owner.isLeaseHeldSince(leaseMarker) && !isClaimed(rootId, claim)) {
                return BUSY;
            }
            String failure = rollbackRunner.run(
                    step,
                    heldLeases,
                    claim.tries(),
                    timeoutProblem -> owner.reportHangingRollback(rootId, claim, timeoutProblem));
            if (failure.isEmpty() && steps.size() > 1) {
                journal.write(List.of(new Change(step.step().intent(), Change.Kind.UNDONE)));
            }
            problem = problem.isEmpty() ? failure : problem;
        }
        if (!problem.isEmpty()) {
            return reportStuck(
                    attempt, claim, claim.released(problem, context.settings().backoff(claim.tries())));
        }
        journal.write(attempt.closingChanges());
        if (!steps.isEmpty()) {
            owner.recoveredCount.increment();
            log.info(
                    "The operation {} of the instance {} was left open, and has now been undone.",
                    attempt.root().intent().operationId(),
                    attempt.root().nodeId());
        }
        return CLOSED;
    }

    private boolean isClaimed(String rootId, Progress claim) {
        StoredStep root = context.journal().get().step(rootId);
        return root != null
                && root.progress().state() == claim.state()
                && root.progress().owner().equals(claim.owner());
    }

    private Outcome reportOpenTransaction(StoredAttempt attempt, Progress observed) {
        Progress next = observed.withTryCounted();
        String problem = "A transaction of its owner is still open. The owner may be paused.";
        return reportStuck(
                attempt, observed, next.delayed(problem, context.settings().backoff(next.tries())));
    }

    private Outcome reportUnreadable(
            StoredAttempt attempt, Progress observed, RollbackRunner.UnreadableStepException unreadable) {
        String problem = String.valueOf(unreadable.getMessage());
        log.debug("{}", problem, unreadable);
        return observed.state() == Progress.State.UNKNOWN
                ? new StillOpen(problem)
                : reportStuck(attempt, observed, observed.unknown(problem));
    }

    private Outcome reportStuck(StoredAttempt attempt, Progress observed, Progress next) {
        if (context.journal().get().replace(attempt.root().id(), observed, next)) {
            // An exception follows the colon, and has its own entry
            boolean isKnown = observed.problem().startsWith(next.problem().split(":", 2)[0]);
            log.atLevel(isKnown ? Level.DEBUG : Level.WARN)
                    .log(
                            "The operation {} is stuck. {}",
                            attempt.root().intent().operationId(),
                            next.problem());
        }
        return new StillOpen(next.problem());
    }

    private boolean tryAcquire(Set<Resource> locks, Map<Resource, Lease> heldLeases) throws InterruptedException {
        return acquire(locks, heldLeases, Duration.ZERO);
    }

    /** Waits for the locks in the common order, on behalf of a caller's owners and until its wait ends. */
    boolean awaitLocks(
            Set<Resource> locks, Map<Resource, Lease> heldLeases, List<LeaseOwner> caller, CompletableFuture<?> end)
            throws InterruptedException {
        List<Runnable> exits = caller.stream().map(LeaseOwner::enter).toList();
        RunningBody waiting = new RunningBody();
        Object unused = end.whenComplete((_, _) -> waiting.interrupt());
        try {
            return acquire(LockSet.of(locks, LockOptions.defaults()).resources(), heldLeases, CALLER_TIMEOUT);
        } finally {
            waiting.leave();
            exits.forEach(Runnable::run);
        }
    }

    /** Acquires the missing leases. Returns false if one is not available. */
    private boolean acquire(Collection<Resource> locks, Map<Resource, Lease> heldLeases, Duration lockTimeout)
            throws InterruptedException {
        DistributedLockManager manager = context.locks().get();
        isAcquiring.set(true);
        try {
            for (Resource lock : locks) {
                if (!heldLeases.containsKey(lock)) {
                    LockOptions options = LockOptions.builtIn()
                            .withLease(context.settings().lease())
                            .withWaitAtMost(lockTimeout)
                            .withFenced(rollbackRunner
                                    .definitions()
                                    .declaredFencing(lock.name())
                                    .orElseGet(() -> manager.optionsFor(lock).fenced()));
                    Lease lease = manager.acquire(lock, options);
                    FenceableLease.forEach(lease, FenceableLease::confineToThread);
                    heldLeases.put(lock, lease);
                }
            }
            return true;
        } catch (LockDeadlockException deadlock) {
            throw deadlock;
        } catch (LockNotAcquiredException notAcquired) {
            log.debug("A takeover could not acquire a lock", notAcquired);
            return false;
        } finally {
            isAcquiring.remove();
        }
    }
}
