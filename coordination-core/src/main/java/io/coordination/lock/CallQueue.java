package io.coordination.lock;

import io.coordination.lock.StoreCall.Caller;
import io.coordination.lock.StoreCall.Kind;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests go to a blocking store next. A pure state machine: time comes in, and batches and {@link Reply replies} go out.
 *
 * <ul>
 *   <li>A batch has all waiting requests of one kind, up to its size. No request waits for a timer.
 *   <li>Acquisitions and releases of one resource are sent one after another, in their order. They never take the last place for a batch,
 *       which is for renewals.
 *   <li>While renewals are behind, they take every place. So an overloaded store keeps its leases, and grants no new ones.
 *   <li>Each caller is answered by its deadline. A grant or the outcome of a renewal that comes later is told too.
 * </ul>
 */
final class CallQueue {

    /**
     * The bounds of a queue.
     *
     * @param batchSize requests in one batch
     * @param batches under way at once, besides one of renewals
     * @param waiting acquisitions and releases that have no answer of the store
     * @param timeout until a caller is answered as unknown
     */
    record Limits(int batchSize, int batches, int waiting, Duration timeout) {}

    /** @param reacquisition may share the call of a batch that has only the release before it */
    record Batch(Kind kind, List<StoreCall> calls, @Nullable StoreCall reacquisition) {}

    /** An answer to tell after the step. */
    record Reply(Caller caller, Object answer) {}

    private final Limits limits;
    private final WaitingRenewals renewals = new WaitingRenewals();

    /** The calls that wait for no other call. */
    private final Queue<StoreCall> acquisitions = new ArrayDeque<>();

    private final Queue<StoreCall> releases = new ArrayDeque<>();

    /** The last acquisition or release of each resource that has an unfinished one. */
    private final Map<Resource, StoreCall> last = new HashMap<>();

    /** Sorted by deadline. */
    private final Queue<Caller> callers = new ArrayDeque<>();

    private int unfinished;
    private int renewalBatches;
    private int otherBatches;

    CallQueue(Limits limits) {
        this.limits = limits;
    }

    /** Returns false, and changes nothing, if too many calls wait. Renewals are bounded by the leases, and are always taken. */
    boolean add(StoreCall call, long now) {
        if (call.kind != Kind.RENEW && unfinished >= limits.waiting()) {
            return false;
        }
        forgetAnsweredCallers();
        call.latestCaller().deadline = now + limits.timeout().toNanos();
        callers.add(call.latestCaller());
        if (call.kind == Kind.RENEW) {
            call.queuedAt = Math.min(now, call.request().sentAt().nanos());
            renewals.add(call);
        } else {
            call.queuedAt = now;
            addInOrder(call);
        }
        return true;
    }

    private void addInOrder(StoreCall call) {
        StoreCall before = last.get(call.resource);
        if (before != null && repeats(call, before)) {
            before.merge(call);
            return;
        }
        unfinished++;
        last.put(call.resource, call);
        if (before == null) {
            ready(call.kind).add(call);
        } else {
            before.next = call;
        }
    }

    private static boolean repeats(StoreCall call, StoreCall before) {
        return call.kind == Kind.RELEASE
                && before.kind == Kind.RELEASE
                && !before.isSent
                && before.ticket.equals(call.ticket);
    }

    /** Whether {@link #take} may return a batch. */
    boolean hasBatch(long now) {
        return nextKind(now) != null;
    }

    /** Returns the next batch, which has its place until {@link #returned}; null if none may be sent now. */
    @Nullable
    Batch take(long now) {
        for (Kind kind = nextKind(now); kind != null; kind = nextKind(now)) {
            List<StoreCall> calls = kind == Kind.RENEW ? renewals.take(limits.batchSize()) : takeReady(kind);
            if (!calls.isEmpty()) {
                calls.forEach(call -> call.isSent = true);
                countBatch(kind, 1);
                return new Batch(kind, calls, calls.size() == 1 ? reacquisitionAfter(calls.get(0)) : null);
            }
        }
        return null;
    }

    private @Nullable Kind nextKind(long now) {
        if (renewalBatches + otherBatches > limits.batches()) {
            return null;
        }
        if (renewals.areBehind(now) || (renewals.size() > 0 && renewalBatches == 0)) {
            return Kind.RENEW;
        }
        if (otherBatches >= limits.batches()) {
            return null;
        }
        StoreCall acquisition = acquisitions.peek();
        StoreCall release = releases.peek();
        if (release != null && (acquisition == null || release.queuedAt <= acquisition.queuedAt)) {
            return Kind.RELEASE;
        }
        return acquisition == null ? null : Kind.ACQUIRE;
    }

    private List<StoreCall> takeReady(Kind kind) {
        Queue<StoreCall> ready = ready(kind);
        List<StoreCall> calls = new ArrayList<>();
        while (!ready.isEmpty() && calls.size() < limits.batchSize()) {
            StoreCall call = ready.remove();
            if (kind == Kind.ACQUIRE && call.latestCaller().isAnswered) {
                // It has timed out, or was granted with the release before it
                finish(call);
            } else {
                calls.add(call);
            }
        }
        return calls;
    }

    private static @Nullable StoreCall reacquisitionAfter(StoreCall call) {
        StoreCall next = call.next;
        return call.kind == Kind.RELEASE && next != null && next.kind == Kind.ACQUIRE && !next.latestCaller().isAnswered
                ? next
                : null;
    }

    /** Frees the place of a batch. Some of its answers may still come. */
    void returned(Batch batch) {
        countBatch(batch.kind(), -1);
    }

    /** The store has answered a call. */
    void answered(StoreCall call, Object answer, List<Reply> replies) {
        finish(call);
        tell(call, answer, replies);
        StoreCall repetition = isOutcomeOfRenewal(answer) ? renewals.removeRepetition(call) : null;
        if (repetition != null) {
            finish(repetition);
            tell(repetition, answer, replies);
        }
    }

    /** Answers the callers whose deadline has passed. Their releases and renewals are still sent. */
    void expire(long now, Throwable cause, List<Reply> replies) {
        while (due() <= now) {
            Caller caller = callers.remove();
            caller.isAnswered = true;
            replies.add(new Reply(caller, StoreCall.unknown(caller.kind, cause)));
        }
    }

    /** When {@link #expire} is wanted next, on the monotonic clock. */
    long due() {
        forgetAnsweredCallers();
        return callers.isEmpty() ? Alarm.NEVER : callers.element().deadline;
    }

    private void forgetAnsweredCallers() {
        while (!callers.isEmpty() && callers.element().isAnswered) {
            callers.remove();
        }
    }

    boolean isIdle() {
        return size() == 0 && renewalBatches + otherBatches == 0;
    }

    boolean renewalsAreBehind(long now) {
        return renewals.areBehind(now);
    }

    /** The requests that wait to be sent, and the acquisitions and releases under way. */
    int size() {
        return unfinished + renewals.size();
    }

    private void finish(StoreCall call) {
        if (call.isDone) {
            return;
        }
        call.isDone = true;
        if (call.kind != Kind.RENEW) {
            unfinished--;
            StoreCall next = call.next;
            if (next == null) {
                last.remove(call.resource);
            } else {
                ready(next.kind).add(next);
            }
        }
    }

    private static void tell(StoreCall call, Object answer, List<Reply> replies) {
        boolean countsLate = answer instanceof AcquireAnswer.Granted
                || answer instanceof AcquireAnswer.PermitGranted
                || isOutcomeOfRenewal(answer);
        for (Caller caller : call.callers) {
            if (!caller.isAnswered || (countsLate && caller == call.latestCaller())) {
                caller.isAnswered = true;
                replies.add(new Reply(caller, answer));
            }
        }
    }

    private static boolean isOutcomeOfRenewal(Object answer) {
        return answer instanceof RenewAnswer.Renewed || answer instanceof RenewAnswer.NotHeld;
    }

    private Queue<StoreCall> ready(Kind kind) {
        return kind == Kind.ACQUIRE ? acquisitions : releases;
    }

    private void countBatch(Kind kind, int change) {
        if (kind == Kind.RENEW) {
            renewalBatches += change;
        } else {
            otherBatches += change;
        }
    }
}
