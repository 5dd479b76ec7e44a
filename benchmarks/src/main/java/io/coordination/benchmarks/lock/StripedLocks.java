package io.coordination.benchmarks.lock;

import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;

/** The baseline: the cost of a lock without a lease, token or holder. Names in the same stripe share a lock. */
final class StripedLocks {

    private static final int STRIPES = 256;

    private final ReentrantLock[] locks = new ReentrantLock[STRIPES];

    StripedLocks(boolean fair) {
        Arrays.setAll(locks, stripe -> new ReentrantLock(fair));
    }

    ReentrantLock get(Object name) {
        int hash = name.hashCode();
        return locks[(hash ^ hash >>> 16) & STRIPES - 1];
    }
}
