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
 *   <li>Initially, each caller causes one search in the store. If the store does not support searches, each miss
 *       doubles the number of permits tried.
 *   <li>When no permit is left to try, the queue is <i>saturated</i> until it is empty. A {@link Place} then waits for
 *       each permit with the first caller's ticket. As a result, any release wakes this process when it is next in
 *       line, and a local holder can hand over its lease.
 *   <li>A grant goes to the first caller, regardless of which request obtained it.
 * </ul>
 */
final class PermitQueue {

    /**
     * The number of placeholders per interval that switch to the new ticket after the first caller has changed. This
     * bounds the load on the store.
     */
    private static final int REQUEUED_AT_ONCE = 16;

    private static final long REQUEUE_INTERVAL = Duration.ofMillis(50).toNanos();

    /** The number of placeholders that are sampled to determine the reason for a refusal. */
    private static final int PLACES_SAMPLED = 16;

    /** This process's view of the permits. The methods are called within a step, and must not block. */
    interface View {

        /** Returns false if the permit is known to be held or waited for. */
        boolean seemsFree(Permit permit);

        /** Returns the reason why a placeholder has no grant, or null if the store has not responded yet. */
        @Nullable
        Refusal lastAnswer(Place place);
    }

    /** The effects of a step, which are executed in order after the step. */
    interface Outlet {

        void search(LeaseRequest request);

        /** Hands the lease obtained by a search to a caller. */
        void adopt(LeaseRequest request, AcquireAnswer.Granted granted, Waiter caller);

        /** Releases the ticket of a search that obtained nothing. */
        void withdraw(LeaseRequest request);

        /** Forwards a response that no caller needs to the lock of its resource, which releases an unknown grant. */
        void forward(LeaseRequest request, AcquireAnswer answer);

        void join(Place place);

        /** Removes the placeholder and releases its grant, if any. */
        void leave(Place place);

        /** Hands a placeholder's grant to a caller. */
        void reassign(Grant ofPlace, Waiter caller);

        void report(Effect effect);
    }

    private final Resource lock;
    private final Tickets tickets;
    private final View view;
    private final Outlet out;
    final Waiters callers = new Waiters();
    private int callersThatTryOnce;
    private final Map<Ticket, LeaseRequest> searches = new LinkedHashMap<>();

    /** Oldest first. The value indicates whether the store has responded to the first attempt. */
    private final Map<Place, Boolean> places = new LinkedHashMap<>();

    /** The permit numbers that have a search or a placeholder. */
    private final BitSet asked = new BitSet();

    /** The permit numbers that were found busy since the last grant. */
    private final BitSet missed = new BitSet();

    private boolean isSaturated;
    private @Nullable Refusal lastMiss;
    private long requeueDue = Alarm.NEVER;
    private long requeuedAt = Long.MIN_VALUE;

    PermitQueue(Resource lock, Tickets tickets, View view, Outlet out) {
        this.lock = lock;
        this.tickets = tickets;
        this.view = view;
        this.out = out;
    }

    // ---- events, each followed by settle()

    void add(Waiter caller, Moment now) {
        // Issue the ticket here, so that tickets increase along the queue. A ticket is then never reused for a permit
        // that has released it.
        caller.ticket = tickets.next(now);
        callers.add(caller);
        callersThatTryOnce += caller.triesOnce() ? 1 : 0;
        if (isSaturated && caller.triesOnce()) {
            refuse(caller, refusal(caller), now);
        } else if (isSaturated) {
            tell(caller);
        }
    }

    void giveUp(Waiter caller, Moment now) {
        if (remove(caller)) {
            out.report(new Effect.GaveUp(caller, now));
        }
    }

    void refuse(Waiter caller, Refusal refusal, Moment now) {
        if (remove(caller)) {
            out.report(new Effect.Refuse(caller, refusal, now));
        }
    }

    void refuseAll(Refusal refusal, Moment now) {
        List.copyOf(callers.queue).forEach(caller -> refuse(caller, refusal, now));
    }

    void searchAnswered(LeaseRequest search, AcquireAnswer answer) {
        Permit first = Objects.requireNonNull(search.permit());
        boolean isAwaited = searches.remove(search.ticket()) != null;
        if (isAwaited) {
            asked.clear(first.number());
        }
        if (answer instanceof AcquireAnswer.PermitGranted found) {
            found(search.only(found.permit()), found.permit(), found.lease(), isAwaited);
        } else if (answer instanceof AcquireAnswer.Granted granted) {
            found(search.only(first), first, granted, isAwaited);
        } else if (!isAwaited) {
            out.forward(search.only(first), answer);
        } else if (answer instanceof AcquireAnswer.NoFreePermit) {
            lastMiss = busy(first.limit());
            missed.set(0, first.limit());
        } else if (answer instanceof AcquireAnswer.Unknown unknown) {
            // Placeholders retry with a backoff
            lastMiss = Refusal.storeUnavailable(unknown.cause());
            missed.set(0, first.limit());
            out.withdraw(search.only(first));
        } else {
            lastMiss = busy(first.limit());
            missed.set(first.number());
            out.withdraw(search.only(first));
        }
    }

    private void found(LeaseRequest request, Permit permit, AcquireAnswer.Granted granted, boolean isAwaited) {
        Waiter first = callers.queue.peek();
        if (isAwaited && first != null && mayHave(first, permit, request.lease())) {
            serve(first);
            out.adopt(request, granted, first);
        } else {
            out.forward(request, granted);
        }
    }

    void placeAnswered(Place place) {
        places.replace(place, true);
    }

    void placeEnded(Place place, Outcome outcome, Moment now) {
        if (places.remove(place) == null) {
            // The placeholder is already leaving, which releases its grant
            return;
        }
        asked.clear(place.permit.number());
        Waiter first = callers.queue.peek();
        if (outcome instanceof Refusal refusal) {
            refuseAll(refusal, now);
        } else if (first != null
                && mayHave(first, place.permit, place.options.lease())
                && first.options.renew() == place.options.renew()) {
            serve(first);
            // Add placeholders first, so that a fast holder finds the next one to hand over to
            takePlaces(now);
            out.reassign((Grant) outcome, first);
        } else {
            out.leave(place);
        }
    }

    /**
     * Handles timeouts and requests the permits that the callers need. Returns the time at which the next step is due.
     */
    long settle(Moment now) {
        while (searchDue() <= now.nanos()) {
            searchAnswered(oldestSearch(), new AcquireAnswer.Unknown(new TimeoutException("no response from the store")));
        }
        for (Waiter late : callers.takeThoseOutOfTime(now)) {
            callersThatTryOnce -= late.triesOnce() ? 1 : 0;
            out.report(new Effect.Refuse(late, refusal(late), now));
        }
        if (!isSaturated) {
            search(now);
        }
        if (isSaturated && searches.isEmpty() && callersThatTryOnce > 0) {
            callers.queue.stream().filter(Waiter::triesOnce).toList().forEach(each -> refuse(each, refusal(each), now));
        }
        if (callers.queue.isEmpty()) {
            leaveAll();
        } else if (isSaturated) {
            requeue(now);
            takePlaces(now);
        }
        return Math.min(Math.min(callers.due(), searchDue()), requeueDue);
    }

    boolean isIdle() {
        return callers.queue.isEmpty() && asked.isEmpty();
    }

    // ---- rules

    /**
     * A caller that is configured with fewer permits must not get a higher number, and the lease must have the duration
     * that the caller requested.
     */
    private static boolean mayHave(Waiter caller, Permit permit, Duration lease) {
        return permit.number() < caller.options.permits()
                && caller.options.lease().equals(lease);
    }

    private void serve(Waiter first) {
        remove(first);
        missed.clear();
    }

    private boolean remove(Waiter caller) {
        boolean isRemoved = callers.queue.remove(caller);
        callersThatTryOnce -= isRemoved && caller.triesOnce() ? 1 : 0;
        return isRemoved;
    }

    private void search(Moment now) {
        Waiter first = callers.queue.peek();
        while (first != null && searches.size() < callers.queue.size() + missed.cardinality()) {
            Ticket ticket = tickets.next(now);
            Permit permit = untried(first, ticket);
            if (permit == null) {
                isSaturated = searches.size() < callers.queue.size();
                if (isSaturated) {
                    callers.queue.forEach(this::tell);
                }
                return;
            }
            LeaseRequest search =
                    new LeaseRequest(permit.resource(), ticket, first.options.lease(), first.holder, now, permit);
            asked.set(permit.number());
            searches.put(ticket, search);
            out.search(search);
        }
    }

    /**
     * Starts at a number derived from the ticket, so that searches rarely collide. The view may be wrong, so all
     * permits are tried for a caller that does not wait.
     */
    private @Nullable Permit untried(Waiter first, Ticket ticket) {
        int limit = first.options.permits();
        long mixed = (ticket.micros() + ticket.owner().hashCode()) * 0x9E3779B97F4A7C15L;
        Permit start = new Permit(lock, (int) ((mixed >>> 33) % limit), limit);
        Permit unlikely = null;
        for (int steps = 0; steps < limit; steps++) {
            Permit permit = start.plus(steps);
            if (!asked.get(permit.number()) && !missed.get(permit.number())) {
                if (view.seemsFree(permit)) {
                    return permit;
                }
                unlikely = permit;
            }
        }
        return callersThatTryOnce > 0 ? unlikely : null;
    }

    private void takePlaces(Moment now) {
        if (!isSaturated || callers.queue.size() == callersThatTryOnce) {
            return;
        }
        Waiter first = callers.queue.element();
        int limit = first.options.permits();
        for (int number = asked.nextClearBit(0); number < limit; number = asked.nextClearBit(number)) {
            Place place = new Place(new Permit(lock, number, limit), first, now);
            asked.set(number);
            places.put(place, false);
            out.join(place);
        }
    }

    /**
     * Removes placeholders that carry the ticket of a caller that has left, because they would put later callers ahead
     * of other processes.
     */
    private void requeue(Moment now) {
        Ticket first = callers.queue.element().ticket;
        requeueDue = Alarm.NEVER;
        if (places.isEmpty() || places.keySet().iterator().next().callersTicket.equals(first)) {
            return;
        }
        if (requeuedAt + REQUEUE_INTERVAL <= now.nanos()) {
            requeuedAt = now.nanos();
            answeredPlaces()
                    .filter(place -> !place.callersTicket.equals(first))
                    .limit(REQUEUED_AT_ONCE)
                    .toList()
                    .forEach(this::leave);
        }
        requeueDue = requeuedAt + REQUEUE_INTERVAL;
    }

    /**
     * A placeholder leaves only after its first response. Otherwise, fast callers could generate requests faster than
     * the store can serve them.
     */
    private void leaveAll() {
        isSaturated = false;
        missed.clear();
        lastMiss = null;
        requeueDue = Alarm.NEVER;
        answeredPlaces().toList().forEach(this::leave);
    }

    private Stream<Place> answeredPlaces() {
        return places.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey);
    }

    private void leave(Place place) {
        places.remove(place);
        asked.clear(place.permit.number());
        out.leave(place);
    }

    private LeaseRequest oldestSearch() {
        return searches.values().iterator().next();
    }

    /** A response that takes longer than the lease is useless. */
    private long searchDue() {
        return searches.isEmpty()
                ? Alarm.NEVER
                : oldestSearch().sentAt().nanos() + oldestSearch().lease().toNanos();
    }

    private Refusal refusal(Waiter caller) {
        List<Refusal> answers = places.keySet().stream()
                .limit(PLACES_SAMPLED)
                .map(view::lastAnswer)
                .filter(Objects::nonNull)
                .toList();
        if (answers.isEmpty() && lastMiss != null) {
            return lastMiss;
        }
        if (answers.isEmpty() && !caller.triesOnce() && !searches.isEmpty()) {
            return Refusal.storeUnavailable(new TimeoutException("no response before the wait timed out"));
        }
        return answers.stream()
                .filter(answer -> answer.cause() != null)
                .findFirst()
                .orElseGet(() -> busy(caller.options.permits()));
    }

    private static Refusal busy(int limit) {
        return Refusal.busy("other callers, one for each of its " + limit + " permits");
    }

    private void tell(Waiter caller) {
        if (!caller.told && !caller.triesOnce()) {
            caller.told = true;
            out.report(new Effect.Waiting(caller));
        }
    }
}
