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
 * Undoes open attempts on the calling thread: takes their locks, commits the verdict, claims them, and runs their rollbacks. Each method returns an
 * empty text if the attempts are closed afterwards, and otherwise the reason why one is not. Safe for any thread.
 */
final class Takeover {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** For a further lock of an attempt, or for an attempt that ends in this process. */
    private static final Duration HOLDERS_WAIT = Duration.ofSeconds(5);

    private static final Duration NEVER = Duration.ofDays(3_650);
    private static final String BUSY = "Another instance or thread is at work on it.";

    private final JournalContext context;
    private final Owner owner;
    private final Rollbacks rollbacks;
    private final ThreadLocal<Boolean> isAcquiring = ThreadLocal.withInitial(() -> false);

    Takeover(JournalContext context, Owner owner, Definitions definitions) {
        this.context = context;
        this.owner = owner;
        this.rollbacks = new Rollbacks(context, owner, definitions);
    }

    static DurableOperationException unfinished(String subject, String operationId, String problem) {
        return new DurableOperationException(
                DurableOperationException.Reason.UNFINISHED,
                subject + " cannot be used until the operation " + operationId + " is undone. " + problem
                        + " Try again later, or retry or resolve that operation on the coordination page.",
                null);
    }

    /** Whether the calling thread acquires locks for a takeover, which need no check. */
    boolean isAcquiring() {
        return isAcquiring.get();
    }

    /** Closes an attempt that has succeeded, and reports one that this instance cannot read. Returns null if it needs {@link #undoOrphan}. */
    @Nullable
    String closeWithoutRollback(StoredAttempt attempt) {
        if (attempt.hasSucceeded() && attempt.unkept().isEmpty()) {
            context.journal().get().write(attempt.closing());
            return "";
        }
        try {
            Object unused = rollbacks.read(attempt);
            return null;
        } catch (Rollbacks.UnreadableException unreadable) {
            return reportUnknown(attempt, attempt.root().progress(), unreadable);
        }
    }

    /** Does not wait for a lock: its holder undoes the attempt. */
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
            Unfinished left = undoAllUnder(held, Set.of());
            return left == null ? "" : left.problem();
        } finally {
            release(held.values());
        }
    }

    /** An attempt that is still open. */
    record Unfinished(String operationId, String problem) {}

    /**
     * Undoes the attempts that earlier holders of these locks have left open, whether their owners live or not. Returns null if none is left.
     *
     * @param own attempts of the holder itself
     */
    @Nullable
    Unfinished undoAllUnder(Map<Resource, Lease> held, Set<String> own) throws InterruptedException {
        for (String id : attemptsUnder(held.keySet(), own)) {
            boolean hasLeft = owner.awaitLeft(id, HOLDERS_WAIT);
            StoredAttempt attempt = context.read(id);
            if (!attempt.isOpen()) {
                continue;
            }
            String problem = hasLeft ? undoForHolder(attempt, held) : BUSY;
            if (!problem.isEmpty() && context.read(id).isOpen()) {
                return new Unfinished(attempt.root().intent().operationId(), problem);
            }
        }
        return null;
    }

    List<String> attemptsUnder(Collection<Resource> locks, Set<String> own) {
        return context.journal().get().attemptsUnder(locks).stream()
                .filter(id -> !own.contains(id))
                .toList();
    }

    private String undoForHolder(StoredAttempt attempt, Map<Resource, Lease> held) throws InterruptedException {
        String problem = closeWithoutRollback(attempt);
        if (problem != null) {
            return problem;
        }
        return attempt.isWaiting() ? attempt.root().progress().problem() : undo(attempt, held, HOLDERS_WAIT);
    }

    private String undo(StoredAttempt first, Map<Resource, Lease> given, Duration wait) throws InterruptedException {
        String id = Intent.attemptOf(first.root().id());
        if (!owner.enter(id)) {
            return BUSY;
        }
        // The claim compares with the reading that led to this takeover
        Progress seen = first.root().progress();
        Map<Resource, Lease> held = new LinkedHashMap<>(given);
        try {
            StoredAttempt attempt = first;
            while (attempt.isOpen()) {
                if (!acquire(attempt.locks(), held, wait)) {
                    return BUSY;
                }
                List<End> aborts = attempt.missingAborts();
                if (aborts.isEmpty()) {
                    return claimAndUndo(attempt, seen, held);
                }
                if (aborts.stream().map(context.journal().get()::end).anyMatch(Objects::isNull)) {
                    return reportOpenTransaction(attempt, seen);
                }
                attempt = context.read(id);
            }
            if (attempt.steps().isEmpty()) {
                // The owner had deleted the attempt with its verdict, so ours was inserted
                context.journal()
                        .get()
                        .write(first.steps().stream()
                                .map(step -> new Change(step.intent(), Change.Kind.DELETE))
                                .toList());
            }
            return "";
        } finally {
            held.keySet().removeAll(given.keySet());
            release(held.values());
            owner.leave(id);
        }
    }

    private String claimAndUndo(StoredAttempt attempt, Progress seen, Map<Resource, Lease> held) {
        Journal journal = context.journal().get();
        String rootId = attempt.root().id();
        List<Rollbacks.Undoable> steps;
        try {
            steps = rollbacks.read(attempt);
        } catch (Rollbacks.UnreadableException unreadable) {
            return reportUnknown(attempt, seen, unreadable);
        }
        if (attempt.hasCrashedTooOften()) {
            String problem = "The last " + seen.crashes()
                    + " tries to undo it have reported no end, so the rollback may kill its instance. Only an operator starts another.";
            return report(attempt, seen, seen.delayed(problem, NEVER));
        }
        long leaseMark = owner.holdLease();
        Progress claim = seen.claimedBy(owner.id);
        if (!steps.isEmpty() && !journal.replace(rootId, seen, claim)) {
            return BUSY;
        }
        String problem = "";
        for (Rollbacks.Undoable step : steps) {
            if (!owner.isUnbroken(leaseMark) && !isClaimed(rootId, claim)) {
                return BUSY;
            }
            String failure = rollbacks.run(step, held, claim.tries(), late -> owner.reportHanging(rootId, claim, late));
            if (failure.isEmpty() && steps.size() > 1) {
                journal.write(List.of(new Change(step.step().intent(), Change.Kind.UNDONE)));
            }
            problem = problem.isEmpty() ? failure : problem;
        }
        if (!problem.isEmpty()) {
            return report(
                    attempt, claim, claim.released(problem, context.settings().backoff(claim.tries())));
        }
        journal.write(attempt.closing());
        if (!steps.isEmpty()) {
            owner.recovered.increment();
            log.info(
                    "The operation {} of the instance {} was left open, and is now undone.",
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

    private String reportOpenTransaction(StoredAttempt attempt, Progress seen) {
        Progress next = seen.counted();
        String problem = "A transaction of its owner is still open. The owner may be paused.";
        return report(attempt, seen, next.delayed(problem, context.settings().backoff(next.tries())));
    }

    private String reportUnknown(StoredAttempt attempt, Progress seen, Rollbacks.UnreadableException unreadable) {
        String problem = String.valueOf(unreadable.getMessage());
        log.debug("{}", problem, unreadable);
        return seen.state() == Progress.State.UNKNOWN ? problem : report(attempt, seen, seen.unknown(problem));
    }

    private String report(StoredAttempt attempt, Progress seen, Progress next) {
        if (context.journal().get().replace(attempt.root().id(), seen, next)) {
            log.warn("The operation {} is stuck. {}", attempt.root().intent().operationId(), next.problem());
        }
        return next.problem();
    }

    /** Adds the missing leases. Returns false if one is not available. */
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
            log.debug("A takeover waits for a lock", refused);
            return false;
        } finally {
            isAcquiring.remove();
        }
    }

    static void release(Collection<Lease> leases) {
        leases.forEach(Lease::close);
        for (Lease lease : leases) {
            if (!lease.closeAndWait()) {
                // The store does not answer, and each further wait would be as long
                return;
            }
        }
    }
}
