package io.coordination.spring.actuate;

import io.coordination.lock.EndedLease;
import io.coordination.lock.LockObserver;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * The leases that ended last, and how many ended in all.
 *
 * <p>Threads: any. Blocking: never.
 */
public final class LockHistory implements LockObserver {

    private static final int DEFAULT_CAPACITY = 256;

    private final RingBuffer<EndedLease> leases;
    private final LongAdder lost = new LongAdder();

    /** A history of {@value #DEFAULT_CAPACITY} leases. */
    public LockHistory() {
        this(DEFAULT_CAPACITY);
    }

    public LockHistory(int capacity) {
        leases = new RingBuffer<>(capacity, "lease");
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

    /** {@return the number of all ended leases, lost ones included} */
    public long ended() {
        return leases.added();
    }

    public long lost() {
        return lost.sum();
    }
}
