package io.coordination.sample.page.browser;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Holds the lock of a seat until it is closed, with a number of waiters. */
final class HeldSeat implements AutoCloseable {

    private final Resource seat;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final List<CompletableFuture<?>> calls = new ArrayList<>();

    HeldSeat(DistributedLockManager locks, long seatId, int waiting) {
        seat = Resource.of("seat", Long.toString(seatId));
        var held = new CompletableFuture<Void>();
        calls.add(locks.callAsync(seat, locks.optionsFor(seat), lease -> {
            held.complete(null);
            return end;
        }));
        held.join();
        addWaiting(locks, waiting);
    }

    /** Adds waiters, which may belong to another instance. */
    void addWaiting(DistributedLockManager locks, int waiting) {
        for (int i = 0; i < waiting; i++) {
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
        end.complete(null);
        calls.forEach(CompletableFuture::join);
    }
}
