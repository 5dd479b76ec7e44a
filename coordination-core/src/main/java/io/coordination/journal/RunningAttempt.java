package io.coordination.journal;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Attempt} of a running operation with the journal. Safe for any thread. */
final class RunningAttempt {

    /** As many as the executor can undo. */
    private static final int MAXIMUM_STEPS = 10_000;

    /** No check follows a verdict that travels with its commit. So an abort must outlast any pause of an open transaction. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(12);

    final String id;

    private final Journal journal;
    private final Owner owner;
    private final boolean keepsAbortsLong;
    private final String operationId;
    private final Attempt state;
    private final AtomicInteger positions = new AtomicInteger();
    private final Map<String, BooleanSupplier> nestedOutcomes = new ConcurrentHashMap<>();
    private volatile long leaseMark;

    /** The transaction that has the verdict; null if none was written in one. */
    private volatile Journal.@Nullable Transaction transaction;

    /** Whether the insert of the verdict has returned. The caller may commit although it has failed. */
    private volatile boolean isInserted;

    private volatile String problem = "";

    final AttemptLocks locks;

    RunningAttempt(JournalContext context, Owner owner, Definitions definitions, String operationId) {
        this.journal = context.journal().get();
        this.owner = owner;
        this.keepsAbortsLong = context.settings().retention().compareTo(LONGEST_PAUSE) >= 0;
        this.operationId = operationId;
        this.id = owner.newAttempt();
        this.state = new Attempt(id);
        this.locks = new AttemptLocks(context.locks().get(), definitions);
    }

    String rootId() {
        return state.rootId();
    }

    /** @param hasSucceeded tells whether the step and all steps around it have succeeded */
    String addNestedStep(BooleanSupplier hasSucceeded) {
        int position = positions.incrementAndGet();
        if (position > MAXIMUM_STEPS) {
            throw new DurableOperationException(
                    DurableOperationException.Reason.NOT_STORABLE,
                    "The operation " + operationId + " must have at most " + MAXIMUM_STEPS
                            + " durable steps. Split it into several operations.",
                    null);
        }
        String stepId = Intent.idOf(id, position);
        nestedOutcomes.put(stepId, hasSucceeded);
        return stepId;
    }

    boolean hasSucceeded(String nestedStep) {
        BooleanSupplier outcome = nestedOutcomes.get(nestedStep);
        return outcome != null && outcome.getAsBoolean();
    }

    /** Commits an intent. Returns null if the body may run, or else the step that has its operation id. */
    @Nullable
    String begin(Intent intent) {
        if (intent.isRoot()) {
            leaseMark = owner.holdLease();
        }

        tell(attempt -> attempt.writes(intent));
        String holder = journal.begin(intent, owner.id);
        if (!holder.equals(intent.id())) {
            tell(attempt -> attempt.discard(intent.id()));
            return holder;
        }
        if (!intent.isRoot()) {
            // A takeover reads the steps after it has committed the verdict. So one of the two sees the other's write.
            readRoot();
        }
        if (!ask(attempt -> attempt.begins(intent.id()))) {
            if (!intent.isRoot()) {
                journal.write(List.of(new Change(intent, Change.Kind.DELETE)));
            }
            throw refusal(null);
        }
        return null;
    }

    void readRoot() {
        StoredStep root = journal.step(rootId());
        tell(attempt -> attempt.read(root));
    }

    /** Finds out the verdict, unless that is known. Throws if the journal does not answer, or a transaction may still commit it. */
    void learnVerdict() {
        Journal.Transaction carrier = transaction;
        if (ask(Attempt::isDecided)) {
            return;
        }
        if (carrier == null || ask(Attempt::verdict) != Attempt.Verdict.IN_TRANSACTION) {
            readRoot();
        } else if (isInserted && carrier.isCommitted()) {
            tell(attempt -> attempt.decided(true));
        } else if (!carrier.isOver() || journal.isEnding(rootId())) {
            throw refusal(null);
        } else {
            StoredStep root = journal.step(rootId());
            tell(attempt -> attempt.readAfterTransaction(root));
        }
    }

    End success(String result) {
        // Asked first, as the executor has a lock of its own
        Set<String> succeeded =
                nestedOutcomes.keySet().stream().filter(this::hasSucceeded).collect(Collectors.toSet());
        return ask(attempt -> attempt.success(result, succeeded::contains));
    }

    /** Inserts the verdict in a transaction, which must not commit if this throws. */
    void succeedIn(Journal.Transaction carrier, End success) {
        entrust(carrier, success);
        insert(carrier, success);
    }

    /** As {@link #succeedIn}, for a transaction whose commit follows at once. Where both travel together, it holds its connection no longer for it. */
    void succeedWithCommit(Journal.Transaction carrier, End success) {
        entrust(carrier, success);
        Consumer<Journal.Transaction.Commit> sent = commit -> {
            isInserted = commit == Journal.Transaction.Commit.CONFIRMED;
            if (commit == Journal.Transaction.Commit.UNANSWERED) {
                tell(Attempt::mayArriveLater);
            }
        };
        if (!keepsAbortsLong || !carrier.endWithCommit(success, sent)) {
            insert(carrier, success);
        }
    }

    private void entrust(Journal.Transaction carrier, End success) {
        ensureNotAborted();
        if (!ask(attempt -> attempt.sends(success, Attempt.Verdict.IN_TRANSACTION))) {
            throw refusal(null);
        }
        isInserted = false;
        transaction = carrier;
    }

    private void insert(Journal.Transaction carrier, End success) {
        if (!carrier.end(success)) {
            tell(attempt -> attempt.decided(false));
            throw refusal(null);
        }
        isInserted = true;
    }

    /** Commits the verdict on its own. It may be repeated until the attempt is decided. */
    void succeed(End success) {
        readRootAfterPause();
        Object unused = ask(attempt -> attempt.sends(success, Attempt.Verdict.UNANSWERED));
        End verdict = ask(Attempt::isDecided) ? null : journal.end(success);
        if (verdict != null && owner.isUnbroken(leaseMark)) {
            tell(attempt -> attempt.decided(verdict.isSuccess()));
        } else if (verdict != null) {
            // After a pause that is longer than the retention, an abort has been deleted with the root
            readRoot();
        }
    }

    private void readRootAfterPause() {
        if (ask(Attempt::hasBegun) && !owner.isUnbroken(leaseMark)) {
            readRoot();
        }
    }

    void ensureNotAborted() {
        try {
            readRootAfterPause();
        } catch (RuntimeException failure) {
            throw DurableOperationException.unavailable(
                    "The operation " + operationId + " cannot commit after the end of its lease", failure);
        }
        if (ask(Attempt::isTakenOver)) {
            throw refusal(null);
        }
    }

    /** The exception for an attempt that is taken over, or whose verdict is unknown. */
    DurableOperationException refusal(@Nullable Throwable cause) {
        return ask(Attempt::verdict) == Attempt.Verdict.ABORTED
                ? new DurableOperationException(
                        DurableOperationException.Reason.ABORTED,
                        "The operation " + operationId
                                + " is undone, as this instance was taken for dead or has lost the lock. Call it again.",
                        cause)
                : new DurableOperationException(
                        DurableOperationException.Reason.OUTCOME_UNKNOWN,
                        "The database has not confirmed the success of the operation " + operationId
                                + ". It has either succeeded, or will be undone. If it has an id, call it again with that id.",
                        cause);
    }

    void rollbackFailed(String name, Throwable failure) {
        problem = Rollbacks.problem(name, failure);
    }

    /** Empty unless a rollback has failed in this process. */
    String problem() {
        return problem;
    }

    String operationId() {
        return operationId;
    }

    <T> T ask(Function<Attempt, T> question) {
        synchronized (state) {
            return question.apply(state);
        }
    }

    void tell(Consumer<Attempt> event) {
        synchronized (state) {
            event.accept(state);
        }
    }
}
