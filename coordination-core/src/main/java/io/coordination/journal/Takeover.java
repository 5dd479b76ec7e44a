package io.coordination.journal;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Takes over and rolls back open attempts on the calling thread: acquires their locks, commits the verdict, claims the
 * attempts, and runs their rollbacks. Methods that return a string return an empty one if the attempts are closed
 * afterwards, or otherwise the reason why an attempt is still open. Thread-safe.
 */
final class Takeover {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** The maximum wait for an additional lock of an attempt, or for an attempt that is ending in this process. */
    private static final Duration HOLDER_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration NEVER = Duration.ofDays(3_650);
    private static final String BUSY = "Another instance or thread is working on it.";

    private final JournalContext context;
    private final Owner owner;
    private final RollbackRunner rollbacks;
    private final ThreadLocal<Boolean> isAcquiring = ThreadLocal.withInitial(() -> false);

    Takeover(JournalContext context, Owner owner, Definitions definitions) {
        this.context = context;
        this.owner = owner;
        this.rollbacks = new RollbackRunner(context, owner, definitions);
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
     * Closes an attempt that has succeeded, or reports an attempt that this instance cannot read. Returns null if the
     * attempt needs {@link #undoOrphan}.
     */
    @Nullable
    String closeWithoutRollback(StoredAttempt attempt) {
        if (attempt.hasSucceeded() && attempt.stepsToUndo().isEmpty()) {
            context.journal().get().write(attempt.closingChanges());
            return "";
        }
        try {
            Object unused = rollbacks.read(attempt);
            return null;
        } catch (RollbackRunner.UnreadableException unreadable) {
            return reportUnknown(attempt, attempt.root().progress(), unreadable);
        }
    }

    /** Rolls back an orphaned attempt. Does not wait for a busy lock, because its holder rolls the attempt back. */
    String undoOrphan(StoredAttempt attempt) throws InterruptedException {
        Map<Resource, Lease> held = new LinkedHashMap<>();
        try {
            if (attempt.locks().isEmpty()) {
                return undo(attempt, held, Duration.ZERO);
            }
            if (!acquire(attempt.locks(), held, Duration.ZERO)) {
                return BUSY;
            }
            // Later attempts of the same holder are undone first
            Unfinished remaining = undoAllUnder(held, Set.of());
            return remaining == null ? "" : remaining.problem();
        } finally {
            release(held.values());
        }
    }

    /** An attempt that is still open. */
    record Unfinished(String operationId, String problem) {}

    /**
     * Rolls back the attempts that earlier holders of these locks have left open, whether or not their owners are
     * alive. Returns null if none remains open.
     *
     * @param ownAttempts the attempts of the current holder, which are skipped
     */
    @Nullable
    Unfinished undoAllUnder(Map<Resource, Lease> held, Set<String> ownAttempts) throws InterruptedException {
        for (String id : attemptsUnder(held.keySet(), ownAttempts)) {
            boolean isInactive = owner.awaitInactive(id, HOLDER_TIMEOUT);
            StoredAttempt attempt = context.read(id);
            if (!attempt.isOpen()) {
                continue;
            }
            String problem = isInactive ? undoForHolder(attempt, held) : BUSY;
            if (!problem.isEmpty() && context.read(id).isOpen()) {
                return new Unfinished(attempt.root().intent().operationId(), problem);
            }
        }
        return null;
    }

    List<String> attemptsUnder(Collection<Resource> locks, Set<String> ownAttempts) {
        return context.journal().get().attemptsUnder(locks).stream()
                .filter(id -> !ownAttempts.contains(id))
                .toList();
    }

    private String undoForHolder(StoredAttempt attempt, Map<Resource, Lease> held) throws InterruptedException {
        String problem = closeWithoutRollback(attempt);
        if (problem != null) {
            return problem;
        }
        return attempt.isWaiting() ? attempt.root().progress().problem() : undo(attempt, held, HOLDER_TIMEOUT);
    }

    private String undo(StoredAttempt first, Map<Resource, Lease> alreadyHeld, Duration wait)
            throws InterruptedException {
        String id = Intent.attemptOf(first.root().id());
        if (!owner.enter(id)) {
            return BUSY;
        }
        // The claim is a compare-and-set against the progress that triggered this takeover
        Progress observed = first.root().progress();
        Map<Resource, Lease> held = new LinkedHashMap<>(alreadyHeld);
        try {
            StoredAttempt attempt = first;
            while (attempt.isOpen()) {
                if (!acquire(attempt.locks(), held, wait)) {
                    return BUSY;
                }
                List<End> aborts = attempt.missingAborts();
                if (aborts.isEmpty()) {
                    return claimAndUndo(attempt, observed, held);
                }
                if (aborts.stream().map(context.journal().get()::end).anyMatch(Objects::isNull)) {
                    return reportOpenTransaction(attempt, observed);
                }
                attempt = context.read(id);
            }
            if (attempt.steps().isEmpty()) {
                // The owner had already deleted the attempt and its verdict, so the verdict inserted by this takeover
                // must be deleted too
                context.journal()
                        .get()
                        .write(first.steps().stream()
                                .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                                .toList());
            }
            return "";
        } finally {
            held.keySet().removeAll(alreadyHeld.keySet());
            release(held.values());
            owner.leave(id);
        }
    }

    private String claimAndUndo(StoredAttempt attempt, Progress observed, Map<Resource, Lease> held) {
        Journal journal = context.journal().get();
        String rootId = attempt.root().id();
        List<RollbackRunner.Undoable> steps;
        try {
            steps = rollbacks.read(attempt);
        } catch (RollbackRunner.UnreadableException unreadable) {
            return reportUnknown(attempt, observed, unreadable);
        }
        if (attempt.hasCrashedTooOften()) {
            String problem = "The last " + observed.crashes()
                    + " attempts to undo it reported no outcome, so the rollback may be crashing its instance."
                    + " Only an operator can start another attempt.";
            return report(attempt, observed, observed.delayed(problem, NEVER));
        }
        long leaseMark = owner.holdLease();
        Progress claim = observed.claimedBy(owner.id);
        if (!steps.isEmpty() && !journal.replace(rootId, observed, claim)) {
            return BUSY;
        }
        String problem = "";
        for (RollbackRunner.Undoable step : steps) {
            if (!owner.isLeaseHeldSince(leaseMark) && !isClaimed(rootId, claim)) {
                return BUSY;
            }
            String failure = rollbacks.run(
                    step, held, claim.tries(), timeoutProblem -> owner.reportHanging(rootId, claim, timeoutProblem));
            if (failure.isEmpty() && steps.size() > 1) {
                journal.write(List.of(new Change(step.step().intent(), Change.Kind.UNDONE)));
            }
            problem = problem.isEmpty() ? failure : problem;
        }
        if (!problem.isEmpty()) {
            return report(
                    attempt, claim, claim.released(problem, context.settings().backoff(claim.tries())));
        }
        journal.write(attempt.closingChanges());
        if (!steps.isEmpty()) {
            owner.recovered.increment();
            log.info(
                    "The operation {} of the instance {} was left open, and has now been undone.",
                    attempt.root().intent().operationId(),
                    attempt.root().nodeId());
        }
        return "";
    }

    private boolean isClaimed(String rootId, Progress claim) {
        StoredStep root = context.journal().get().step(rootId);
        return root != null
                && root.progress().state() == claim.state()
                && root.progress().owner().equals(claim.owner());
    }

    private String reportOpenTransaction(StoredAttempt attempt, Progress observed) {
        Progress next = observed.withTryCounted();
        String problem = "A transaction of its owner is still open. The owner may be paused.";
        return report(
                attempt, observed, next.delayed(problem, context.settings().backoff(next.tries())));
    }

    private String reportUnknown(
            StoredAttempt attempt, Progress observed, RollbackRunner.UnreadableException unreadable) {
        String problem = String.valueOf(unreadable.getMessage());
        log.debug("{}", problem, unreadable);
        return observed.state() == Progress.State.UNKNOWN
                ? problem
                : report(attempt, observed, observed.unknown(problem));
    }

    private String report(StoredAttempt attempt, Progress observed, Progress next) {
        if (context.journal().get().replace(attempt.root().id(), observed, next)) {
            log.warn("The operation {} is stuck. {}", attempt.root().intent().operationId(), next.problem());
        }
        return next.problem();
    }

    /** Acquires the missing leases. Returns false if one is not available. */
    private boolean acquire(Set<Resource> locks, Map<Resource, Lease> held, Duration wait) throws InterruptedException {
        DistributedLockManager manager = context.locks().get();
        isAcquiring.set(true);
        try {
            for (Resource lock : locks) {
                if (!held.containsKey(lock)) {
                    LockOptions options = LockOptions.defaults()
                            .withLease(context.settings().lease())
                            .withWaitAtMost(wait);
                    held.put(lock, manager.acquire(lock, options));
                }
            }
            return true;
        } catch (LockNotAcquiredException refused) {
            log.debug("A takeover could not acquire a lock", refused);
            return false;
        } finally {
            isAcquiring.remove();
        }
    }

    static void release(Collection<Lease> leases) {
        leases.forEach(Lease::close);
        for (Lease lease : leases) {
            if (!lease.closeAndWait()) {
                // The store does not respond, and each further wait would take just as long
                return;
            }
        }
    }
}
