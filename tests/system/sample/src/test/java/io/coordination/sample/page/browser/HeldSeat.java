package io.coordination.sample.page.browser;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Holds the lock of a seat, with the given number of callers waiting for it, until this object is closed. */
final class HeldSeat implements AutoCloseable {

    private final Resource seat;
    private final CompletableFuture<Void> releaseSignal = new CompletableFuture<>();
    private final List<CompletableFuture<?>> calls = new ArrayList<>();

    HeldSeat(DistributedLockManager locks, long seatId, int waiterCount) {
        seat = Resource.of("seat", Long.toString(seatId));
        var held = new CompletableFuture<Void>();
        calls.add(locks.callAsync(seat, locks.optionsFor(seat), lease -> {
            held.complete(null);
            return releaseSignal;
        }));
        held.join();
        addWaiters(locks, waiterCount);
    }

    /** Adds waiters, which may belong to another instance. */
    void addWaiters(DistributedLockManager locks, int waiterCount) {
        for (int i = 0; i < waiterCount; i++) {
            calls.add(locks.callAsync(seat, locks.optionsFor(seat), lease -> CompletableFuture.completedFuture(null)));
        }
    }

    /** The title of this lock on the page. */
    String title() {
        return seat.name() + " " + seat.key();
    }

    /** Releases the lock, and waits until all waiters have acquired and released it. */
    @Override
    public void close() {
        releaseSignal.complete(null);
        calls.forEach(CompletableFuture::join);
    }
}
