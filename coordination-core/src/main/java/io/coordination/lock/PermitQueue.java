package io.coordination.lock;

import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers in one process that are waiting for a permit of one lock, in arrival order. A pure state machine that
 * only decides which permits to request and which caller receives each one. Each permit has its own
 * {@link ResourceLock}, which decides whether it is held.
 *
 * <ul>
 *   <li>Initially, each caller causes one search in the store. If the store does not support searches, each busy permit
 *       doubles the number of permits tried.
 *   <li>When no permit is left to try, the queue is <i>saturated</i> until it is empty. A {@link Placeholder} then
 *       waits for each permit with the first caller's {@link Ticket} (its position in the queue). As a result, any
 *       release wakes this process when it is next in line, and a local holder can hand over its lease.
 *   <li>A grant goes to the first caller, regardless of which request obtained it.
 * </ul>
 */
final class PermitQueue {

    /**
     * The number of placeholders per interval that switch to the new ticket after the first caller has changed. This
     * bounds the load on the store. Until all have switched, the next caller may overtake one of another process.
     */
    private static final int REQUEUE_BATCH_SIZE = 16;

    private static final long REQUEUE_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    /** The number of placeholders that are sampled to determine the reason for a refusal. */
    private static final int REFUSAL_SAMPLE_SIZE = 16;

    /** The local view of the permits. The queue calls these methods under its lock, so they must not block. */
    interface PermitState {

        /** Returns false if the permit is known to be held or waited for. */
        boolean isProbablyFree(Permit permit);

        /** Returns the reason why a placeholder has no grant, or null if the store has not responded yet. */
        @Nullable
        Refusal lastRefusal(Placeholder placeholder);
    }

    /** The effects of a step, which are executed in order after the step. */
    interface Effects {

        void search(LeaseRequest request);

        /** Hands the lease obtained by a search to a caller. */
        void adopt(LeaseRequest request, AcquireAnswer.Granted granted, Waiter caller);

        /** Releases the ticket of a search that obtained nothing. */
        void withdraw(LeaseRequest request);

        /** Forwards a response that no caller needs to the lock of its resource, which releases an unknown grant. */
        void forward(LeaseRequest request, AcquireAnswer answer);

        void join(Placeholder placeholder);

        /** Removes the placeholder and releases its grant, if any. */
        void leave(Placeholder placeholder);

        /** Hands a placeholder's grant to a caller. */
        void reassign(Grant placeholderGrant, Waiter caller);

        void report(Effect effect);
    }

    private final Resource lock;
    private final Tickets tickets;
    private final PermitState permitState;
    private final Effects effects;
    final Waiters callers = new Waiters();
    private int nonWaitingCallers;
    private final Map<Ticket, LeaseRequest> searches = new LinkedHashMap<>();

    /** Oldest first. The value indicates whether the store has responded to the first attempt. */
    private final Map<Placeholder, Boolean> placeholders = new LinkedHashMap<>();

    /** The permit numbers that have a search or a placeholder. */
    private final BitSet requestedPermits = new BitSet();

    /** The permit numbers that were found busy since the last grant. */
    private final BitSet busyPermits = new BitSet();

    private boolean isSaturated;
    private @Nullable Refusal lastSearchRefusal;
    private long nextRequeueAt = Alarm.NEVER;
    private long requeuedAt = Long.MIN_VALUE;

    PermitQueue(Resource lock, Tickets tickets, PermitState permitState, Effects effects) {
        this.lock = lock;
        this.tickets = tickets;
        this.permitState = permitState;
        this.effects = effects;
    }

    // ---- events, each followed by advance()

    void add(Waiter caller, Moment now) {
        // Issue the ticket here, so that tickets increase along the queue. A ticket is then never reused for a permit
        // that has released it.
        caller.ticket = tickets.next(now);
        callers.add(caller);
        nonWaitingCallers += caller.isSingleAttempt() ? 1 : 0;
        if (isSaturated && caller.isSingleAttempt()) {
            refuse(caller, refusalFor(caller), now);
        } else if (isSaturated) {
            reportWaiting(caller);
        }
    }

    void cancel(Waiter caller, Moment now) {
        if (remove(caller)) {
            effects.report(new Effect.WaitAbandoned(caller, now));
        }
    }

    void refuse(Waiter caller, Refusal refusal, Moment now) {
        if (remove(caller)) {
            effects.report(new Effect.Refuse(caller, refusal, now));
        }
    }

    void refuseAll(Refusal refusal, Moment now) {
        List.copyOf(callers.queue).forEach(caller -> refuse(caller, refusal, now));
    }

    void onSearchResponse(LeaseRequest search, AcquireAnswer answer) {
        Permit first = Objects.requireNonNull(search.permit());
        boolean isAwaited = searches.remove(search.ticket()) != null;
        if (isAwaited) {
            requestedPermits.clear(first.number());
        }
        if (answer instanceof AcquireAnswer.PermitGranted permitFound) {
            onPermitFound(search.only(permitFound.permit()), permitFound.permit(), permitFound.lease(), isAwaited);
        } else if (answer instanceof AcquireAnswer.Granted granted) {
            onPermitFound(search.only(first), first, granted, isAwaited);
        } else if (!isAwaited) {
            effects.forward(search.only(first), answer);
        } else if (answer instanceof AcquireAnswer.NoFreePermit) {
            lastSearchRefusal = busyRefusal(first.limit());
            busyPermits.set(0, first.limit());
        } else if (answer instanceof AcquireAnswer.Unknown unknown) {
            // Placeholders retry with a backoff
            lastSearchRefusal = Refusal.storeUnavailable(unknown.cause());
            busyPermits.set(0, first.limit());
            effects.withdraw(search.only(first));
        } else {
            lastSearchRefusal = busyRefusal(first.limit());
            busyPermits.set(first.number());
            effects.withdraw(search.only(first));
        }
    }

    private void onPermitFound(LeaseRequest request, Permit permit, AcquireAnswer.Granted granted, boolean isAwaited) {
        Waiter first = callers.queue.peek();
        if (isAwaited && first != null && isEligible(first, permit, request.lease())) {
            dequeueServed(first);
            effects.adopt(request, granted, first);
        } else {
            effects.forward(request, granted);
        }
    }

    void onPlaceholderResponse(Placeholder placeholder) {
        placeholders.replace(placeholder, true);
    }

    void onPlaceholderEnded(Placeholder placeholder, WaitOutcome outcome, Moment now) {
        if (placeholders.remove(placeholder) == null) {
            // The placeholder is already leaving, which releases its grant
            return;
        }
        requestedPermits.clear(placeholder.permit.number());
        Waiter first = callers.queue.peek();
        if (outcome instanceof Refusal refusal) {
            refuseAll(refusal, now);
        } else if (first != null
                && isEligible(first, placeholder.permit, placeholder.options.lease())
                && first.options.renew() == placeholder.options.renew()) {
            dequeueServed(first);
            // Add placeholders first, so that a fast holder finds the next one to hand over to
            addPlaceholders(now);
            effects.reassign((Grant) outcome, first);
        } else {
            effects.leave(placeholder);
        }
    }

    /**
     * Handles timeouts and requests the permits that the callers need. Returns the time at which the next step is due.
     */
    long advance(Moment now) {
        while (searchDeadline() <= now.nanos()) {
            onSearchResponse(
                    oldestSearch(), new AcquireAnswer.Unknown(new TimeoutException("no response from the store")));
        }
        for (Waiter expired : callers.removeTimedOut(now)) {
            nonWaitingCallers -= expired.isSingleAttempt() ? 1 : 0;
            effects.report(new Effect.Refuse(expired, refusalFor(expired), now));
        }
        if (!isSaturated) {
            search(now);
        }
        if (isSaturated && searches.isEmpty() && nonWaitingCallers > 0) {
            callers.queue.stream()
                    .filter(Waiter::isSingleAttempt)
                    .toList()
                    .forEach(caller -> refuse(caller, refusalFor(caller), now));
        }
        if (callers.queue.isEmpty()) {
            removePlaceholders();
        } else if (isSaturated) {
            requeue(now);
            addPlaceholders(now);
        }
        return Math.min(Math.min(callers.due(), searchDeadline()), nextRequeueAt);
    }

    boolean isIdle() {
        return callers.queue.isEmpty() && requestedPermits.isEmpty();
    }

    // ---- rules

    /**
     * Whether the caller may receive this permit. The permit number must be below the caller's limit, and the lease
     * must have the duration that the caller requested.
     */
    private static boolean isEligible(Waiter caller, Permit permit, Duration lease) {
        return permit.number() < caller.options.permits()
                && caller.options.lease().equals(lease);
    }

    private void dequeueServed(Waiter first) {
        remove(first);
        busyPermits.clear();
        lastSearchRefusal = null;
    }

    private boolean remove(Waiter caller) {
        boolean isRemoved = callers.queue.remove(caller);
        nonWaitingCallers -= isRemoved && caller.isSingleAttempt() ? 1 : 0;
        return isRemoved;
    }

    private void search(Moment now) {
        Waiter first = callers.queue.peek();
        while (first != null && searches.size() < callers.queue.size() + busyPermits.cardinality()) {
            Ticket ticket = tickets.next(now);
            Permit permit = nextUntriedPermit(first, ticket);
            if (permit == null) {
                isSaturated = searches.size() < callers.queue.size();
                if (isSaturated) {
                    callers.queue.forEach(this::reportWaiting);
                }
                return;
            }
            LeaseRequest search =
                    new LeaseRequest(permit.resource(), ticket, first.options.lease(), first.holder, now, permit);
            requestedPermits.set(permit.number());
            searches.put(ticket, search);
            effects.search(search);
        }
    }

    /**
     * Starts at a number derived from the ticket, so that searches rarely collide. {@link PermitState#isProbablyFree}
     * is only a hint, so all permits are tried for a caller that does not wait.
     */
    private @Nullable Permit nextUntriedPermit(Waiter first, Ticket ticket) {
        int limit = first.options.permits();
        long hash = (ticket.micros() + ticket.owner().hashCode()) * 0x9E3779B97F4A7C15L;
        Permit start = new Permit(lock, (int) ((hash >>> 33) % limit), limit);
        Permit fallback = null;
        for (int steps = 0; steps < limit; steps++) {
            Permit permit = start.plus(steps);
            if (!requestedPermits.get(permit.number()) && !busyPermits.get(permit.number())) {
                if (permitState.isProbablyFree(permit)) {
                    return permit;
                }
                fallback = permit;
            }
        }
        return nonWaitingCallers > 0 ? fallback : null;
    }

    private void addPlaceholders(Moment now) {
        if (!isSaturated || callers.queue.size() == nonWaitingCallers) {
            return;
        }
        Waiter first = callers.queue.element();
        int limit = first.options.permits();
        for (int number = requestedPermits.nextClearBit(0);
                number < limit;
                number = requestedPermits.nextClearBit(number)) {
            Placeholder placeholder = new Placeholder(new Permit(lock, number, limit), first, now);
            requestedPermits.set(number);
            placeholders.put(placeholder, false);
            effects.join(placeholder);
        }
    }

    /**
     * Removes placeholders that carry the ticket of a caller that has left, because they would put later callers ahead
     * of other processes.
     */
    private void requeue(Moment now) {
        Ticket first = callers.queue.element().ticket;
        nextRequeueAt = Alarm.NEVER;
        if (placeholders.isEmpty()
                || placeholders.keySet().iterator().next().callerTicket.equals(first)) {
            return;
        }
        if (requeuedAt + REQUEUE_INTERVAL_NANOS <= now.nanos()) {
            requeuedAt = now.nanos();
            answeredPlaceholders()
                    .filter(placeholder -> !placeholder.callerTicket.equals(first))
                    .limit(REQUEUE_BATCH_SIZE)
                    .toList()
                    .forEach(this::leave);
        }
        nextRequeueAt = requeuedAt + REQUEUE_INTERVAL_NANOS;
    }

    /**
     * Removes the placeholders that have received their first response. Removing the others too would let fast callers
     * generate requests faster than the store can serve them.
     */
    private void removePlaceholders() {
        isSaturated = false;
        busyPermits.clear();
        lastSearchRefusal = null;
        nextRequeueAt = Alarm.NEVER;
        answeredPlaceholders().toList().forEach(this::leave);
    }

    private Stream<Placeholder> answeredPlaceholders() {
        return placeholders.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey);
    }

    private void leave(Placeholder placeholder) {
        placeholders.remove(placeholder);
        requestedPermits.clear(placeholder.permit.number());
        effects.leave(placeholder);
    }

    private LeaseRequest oldestSearch() {
        return searches.values().iterator().next();
    }

    /**
     * Returns the time at which the oldest search times out. A response that takes longer than the lease is useless.
     */
    private long searchDeadline() {
        return searches.isEmpty()
                ? Alarm.NEVER
                : oldestSearch().sentAt().nanos() + oldestSearch().lease().toNanos();
    }

    private Refusal refusalFor(Waiter caller) {
        List<Refusal> refusals = placeholders.keySet().stream()
                .limit(REFUSAL_SAMPLE_SIZE)
                .map(permitState::lastRefusal)
                .filter(Objects::nonNull)
                .toList();
        if (refusals.isEmpty() && lastSearchRefusal != null) {
            return lastSearchRefusal;
        }
        if (refusals.isEmpty() && !caller.isSingleAttempt() && !caller.isReported && !searches.isEmpty()) {
            return Refusal.storeUnavailable(new TimeoutException("no response before the wait timed out"));
        }
        return refusals.stream()
                .filter(candidate -> candidate.cause() != null)
                .findFirst()
                .orElseGet(() -> busyRefusal(caller.options.permits()));
    }

    private static Refusal busyRefusal(int limit) {
        return Refusal.busy("other callers, one for each of its " + limit + " permits");
    }

    private void reportWaiting(Waiter caller) {
        if (!caller.isReported && !caller.isSingleAttempt()) {
            caller.isReported = true;
            effects.report(new Effect.Waiting(caller));
        }
    }
}
