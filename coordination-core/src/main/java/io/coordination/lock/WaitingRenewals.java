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

    /**
     * A renewal in the queue.
     *
     * @param expiresAt the estimated expiry of the lease, based on a lease being renewed after a third of its duration
     */
    private record QueuedRenewal(StoreCall call, long expiresAt) {}

    private final Map<Key, StoreCall> byLease = new HashMap<>();
    private final PriorityQueue<QueuedRenewal> queue =
            new PriorityQueue<>(Comparator.comparingLong(QueuedRenewal::expiresAt));

    void add(StoreCall call) {
        StoreCall waiting = byLease.putIfAbsent(key(call), call);
        if (waiting != null) {
            waiting.merge(call);
        } else {
            queue.add(new QueuedRenewal(call, call.queuedAt + leaseNanos(call) * 2 / 3));
        }
    }

    /** Removes and returns the pending renewal for the same lease as a sent renewal, or null if there is none. */
    @Nullable
    StoreCall removeDuplicate(StoreCall sent) {
        return byLease.remove(key(sent));
    }

    List<StoreCall> take(int limit) {
        List<StoreCall> taken = new ArrayList<>();
        for (StoreCall call = first(); call != null && taken.size() < limit; call = first()) {
            queue.remove();
            byLease.remove(key(call));
            taken.add(call);
        }
        return taken;
    }

    /** Whether the first renewal has waited for a twelfth of its lease, after which its holder retries. */
    boolean isBehindSchedule(long now) {
        StoreCall first = first();
        return first != null && now - first.queuedAt >= leaseNanos(first) / 12;
    }

    int size() {
        return byLease.size();
    }

    private @Nullable StoreCall first() {
        while (!queue.isEmpty() && queue.element().call().isDone) {
            queue.remove();
        }
        return queue.isEmpty() ? null : queue.element().call();
    }

    private static long leaseNanos(StoreCall call) {
        return call.request().lease().toNanos();
    }

    private static Key key(StoreCall call) {
        return new Key(call.resource, call.ticket, call.request().lease());
    }
}
