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
 * Decides which requests are sent to a blocking store next. A pure state machine that receives the time, and produces
 * batches and {@link Reply replies}.
 *
 * <ul>
 *   <li>A batch contains all waiting requests of one kind, up to the batch size. No request waits for a timer.
 *   <li>Acquisitions and releases of one resource are sent sequentially, in order. They never take the last batch slot,
 *       which is reserved for renewals.
 *   <li>While renewals are overdue, they take every slot. An overloaded store thus keeps its leases and grants no new
 *       ones.
 *   <li>Each caller gets a reply by its deadline. A grant or renewal outcome that arrives later is delivered too.
 * </ul>
 */
final class CallQueue {

    /**
     * The limits of a queue.
     *
     * @param batchSize the maximum number of requests in a batch
     * @param batches the maximum number of batches in flight, in addition to one batch of renewals
     * @param waiting the maximum number of acquisitions and releases without a response from the store
     * @param timeout the time after which a caller is notified that the outcome is unknown
     */
    record Limits(int batchSize, int batches, int waiting, Duration timeout) {}

    /**
     * Calls of one kind that are sent together.
     *
     * @param reacquisition an acquisition that may share the store call if the batch contains only the release that
     *     precedes it
     */
    record Batch(Kind kind, List<StoreCall> calls, @Nullable StoreCall reacquisition) {}

    /** A response to deliver to a caller once the queue's lock has been released. */
    record Reply(Caller caller, Object response) {}

    private final Limits limits;
    private final WaitingRenewals renewals = new WaitingRenewals();

    /** The calls that are not waiting for another call. */
    private final Queue<StoreCall> acquisitions = new ArrayDeque<>();

    private final Queue<StoreCall> releases = new ArrayDeque<>();

    /** For each resource with unfinished acquisitions or releases, the last of them. */
    private final Map<Resource, StoreCall> lastCallByResource = new HashMap<>();

    /** The callers that await a reply, sorted by deadline. */
    private final Queue<Caller> callers = new ArrayDeque<>();

    private int unfinishedCalls;
    private int renewalBatches;
    private int otherBatches;

    CallQueue(Limits limits) {
        this.limits = limits;
    }

    /**
     * Queues a call. Returns false, and changes nothing, if too many calls are waiting. Renewals are always accepted,
     * because their number is bounded by the number of leases.
     */
    boolean add(StoreCall call, long now) {
        if (call.kind != Kind.RENEW && unfinishedCalls >= limits.waiting()) {
            return false;
        }
        removeAnsweredCallers();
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
        StoreCall previous = lastCallByResource.get(call.resource);
        if (previous != null && isDuplicateRelease(call, previous)) {
            previous.merge(call);
            return;
        }
        unfinishedCalls++;
        lastCallByResource.put(call.resource, call);
        if (previous == null) {
            readyQueue(call.kind).add(call);
        } else {
            previous.next = call;
        }
    }

    private static boolean isDuplicateRelease(StoreCall call, StoreCall previous) {
        return call.kind == Kind.RELEASE
                && previous.kind == Kind.RELEASE
                && !previous.isSent
                && previous.ticket.equals(call.ticket);
    }

    /** Whether {@link #take} may return a batch. */
    boolean hasBatch(long now) {
        return nextKind(now) != null;
    }

    /**
     * Returns the next batch, which occupies a slot until {@link #onBatchReturned} is called, or null if no batch may
     * be sent now.
     */
    @Nullable
    Batch take(long now) {
        for (Kind kind = nextKind(now); kind != null; kind = nextKind(now)) {
            List<StoreCall> calls = kind == Kind.RENEW ? renewals.take(limits.batchSize()) : takeReady(kind);
            if (!calls.isEmpty()) {
                calls.forEach(call -> call.isSent = true);
                adjustBatchCount(kind, 1);
                return new Batch(kind, calls, calls.size() == 1 ? findReacquisitionAfter(calls.get(0)) : null);
            }
        }
        return null;
    }

    private @Nullable Kind nextKind(long now) {
        if (renewalBatches + otherBatches > limits.batches()) {
            return null;
        }
        if (renewals.isBehindSchedule(now) || (renewals.size() > 0 && renewalBatches == 0)) {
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
        Queue<StoreCall> readyQueue = readyQueue(kind);
        List<StoreCall> calls = new ArrayList<>();
        while (!readyQueue.isEmpty() && calls.size() < limits.batchSize()) {
            StoreCall call = readyQueue.remove();
            if (kind == Kind.ACQUIRE && call.latestCaller().isAnswered) {
                // The call has timed out, or was granted together with the preceding release
                finish(call);
            } else {
                calls.add(call);
            }
        }
        return calls;
    }

    private static @Nullable StoreCall findReacquisitionAfter(StoreCall call) {
        StoreCall next = call.next;
        return call.kind == Kind.RELEASE && next != null && next.kind == Kind.ACQUIRE && !next.latestCaller().isAnswered
                ? next
                : null;
    }

    /** Frees the slot of a batch. Some of its responses may still arrive. */
    void onBatchReturned(Batch batch) {
        adjustBatchCount(batch.kind(), -1);
    }

    /** Called when the store has responded to a call. */
    void onResponse(StoreCall call, Object response, List<Reply> replies) {
        finish(call);
        addReplies(call, response, replies);
        StoreCall duplicate = isRenewalOutcome(response) ? renewals.removeDuplicate(call) : null;
        if (duplicate != null) {
            finish(duplicate);
            addReplies(duplicate, response, replies);
        }
    }

    /** Replies to the callers whose deadline has passed. Their releases and renewals are still sent. */
    void expire(long now, Throwable cause, List<Reply> replies) {
        while (nextDeadline() <= now) {
            Caller caller = callers.remove();
            caller.isAnswered = true;
            replies.add(new Reply(caller, StoreCall.createUnknownAnswer(caller.kind, cause)));
        }
    }

    /** Returns the time, on the monotonic clock, at which {@link #expire} must next be called. */
    long nextDeadline() {
        removeAnsweredCallers();
        return callers.isEmpty() ? Alarm.NEVER : callers.element().deadline;
    }

    private void removeAnsweredCallers() {
        while (!callers.isEmpty() && callers.element().isAnswered) {
            callers.remove();
        }
    }

    boolean isIdle() {
        return size() == 0 && renewalBatches + otherBatches == 0;
    }

    boolean hasOverdueRenewals(long now) {
        return renewals.isBehindSchedule(now);
    }

    /** Returns the number of requests waiting to be sent, plus the acquisitions and releases in flight. */
    int size() {
        return unfinishedCalls + renewals.size();
    }

    private void finish(StoreCall call) {
        if (call.isDone) {
            return;
        }
        call.isDone = true;
        if (call.kind != Kind.RENEW) {
            unfinishedCalls--;
            StoreCall next = call.next;
            if (next == null) {
                lastCallByResource.remove(call.resource);
            } else {
                readyQueue(next.kind).add(next);
            }
        }
    }

    private static void addReplies(StoreCall call, Object response, List<Reply> replies) {
        boolean deliverAfterTimeout = response instanceof AcquireAnswer.Granted
                || response instanceof AcquireAnswer.PermitGranted
                || isRenewalOutcome(response);
        for (Caller caller : call.callers) {
            if (!caller.isAnswered || (deliverAfterTimeout && caller == call.latestCaller())) {
                caller.isAnswered = true;
                replies.add(new Reply(caller, response));
            }
        }
    }

    private static boolean isRenewalOutcome(Object response) {
        return response instanceof RenewAnswer.Renewed || response instanceof RenewAnswer.NotHeld;
    }

    private Queue<StoreCall> readyQueue(Kind kind) {
        return kind == Kind.ACQUIRE ? acquisitions : releases;
    }

    private void adjustBatchCount(Kind kind, int delta) {
        if (kind == Kind.RENEW) {
            renewalBatches += delta;
        } else {
            otherBatches += delta;
        }
    }
}
