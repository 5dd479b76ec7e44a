package io.coordination.spring.actuate;

import io.coordination.lock.EndedLease;
import io.coordination.lock.LockObserver;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Keeps the most recently ended leases and counts all ended leases. Thread-safe and non-blocking. */
public final class LockHistory implements LockObserver {

    private static final int DEFAULT_CAPACITY = 256;

    private final RingBuffer<EndedLease> leases;
    private final LongAdder lost = new LongAdder();

    /** Creates a history that keeps {@value #DEFAULT_CAPACITY} leases. */
    public LockHistory() {
        this(DEFAULT_CAPACITY);
    }

    public LockHistory(int capacity) {
        leases = new RingBuffer<>(capacity);
    }

    @Override
    public void ended(EndedLease ended) {
        if (ended.loss() != null) {
            lost.increment();
        }
        leases.add(ended);
    }

    public List<EndedLease> newestFirst() {
        return leases.newestFirst();
    }

    /** {@return the total number of ended leases, including lost leases} */
    public long ended() {
        return leases.addedCount();
    }

    public long lost() {
        return lost.sum();
    }
}
