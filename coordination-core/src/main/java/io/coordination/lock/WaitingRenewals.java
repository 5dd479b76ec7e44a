package io.coordination.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The renewals that have not been sent yet. There is one per lease, ordered by lease expiry. */
final class WaitingRenewals {

    private record Key(Resource resource, Ticket ticket, Duration lease) {}

    /** @param leaseEnds an estimate, based on a lease being renewed after a third of its duration */
    private record Place(StoreCall call, long leaseEnds) {}

    private final Map<Key, StoreCall> byLease = new HashMap<>();
    private final PriorityQueue<Place> places = new PriorityQueue<>(Comparator.comparingLong(Place::leaseEnds));

    void add(StoreCall call) {
        StoreCall waiting = byLease.putIfAbsent(key(call), call);
        if (waiting != null) {
            waiting.merge(call);
        } else {
            places.add(new Place(call, call.queuedAt + leaseNanos(call) * 2 / 3));
        }
    }

    /** Removes and returns the pending renewal for the same lease as a sent renewal, or null if there is none. */
    @Nullable
    StoreCall removeRepetition(StoreCall sent) {
        return byLease.remove(key(sent));
    }

    List<StoreCall> take(int limit) {
        List<StoreCall> taken = new ArrayList<>();
        for (StoreCall call = first(); call != null && taken.size() < limit; call = first()) {
            places.remove();
            byLease.remove(key(call));
            taken.add(call);
        }
        return taken;
    }

    /** Whether the first renewal has waited for a twelfth of its lease, after which its holder retries. */
    boolean areBehind(long now) {
        StoreCall first = first();
        return first != null && now - first.queuedAt >= leaseNanos(first) / 12;
    }

    int size() {
        return byLease.size();
    }

    private @Nullable StoreCall first() {
        while (!places.isEmpty() && places.element().call().isDone) {
            places.remove();
        }
        return places.isEmpty() ? null : places.element().call();
    }

    private static long leaseNanos(StoreCall call) {
        return call.request().lease().toNanos();
    }

    private static Key key(StoreCall call) {
        return new Key(call.resource, call.ticket, call.request().lease());
    }
}
