package io.coordination.benchmarks.operation;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The tasks that the benchmarks run as the body of an operation. */
public enum Body implements Supplier<Integer> {
    NOTHING {
        @Override
        public Integer get() {
            return 1;
        }
    },
    /** Parks for a millisecond, like a body that waits for a database. */
    PARKED {
        @Override
        public Integer get() {
            long end = System.nanoTime() + MILLISECOND;
            for (long remaining = MILLISECOND; remaining > 0; remaining = end - System.nanoTime()) {
                LockSupport.parkNanos(this, remaining);
            }
            return 1;
        }
    },
    /** Uses the CPU for a millisecond. */
    BUSY {
        @Override
        public Integer get() {
            long end = System.nanoTime() + MILLISECOND;
            while (end - System.nanoTime() > 0) {
                Thread.onSpinWait();
            }
            return 1;
        }
    };

    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
}
