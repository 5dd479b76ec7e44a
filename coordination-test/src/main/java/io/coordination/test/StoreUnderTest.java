package io.coordination.test;

import io.coordination.lock.LeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The fixture for the contract tests: a store with its wake-ups, its clocks, and a way to advance time. */
public interface StoreUnderTest {

    /** {@return the store under test} */
    LeaseStore store();

    /** {@return the store's wake-ups, or null if it provides none} */
    @Nullable
    WakeUps wakeUps();

    /** {@return the clocks of the clients} */
    TimeSource time();

    /** {@return a scheduler on the scale of {@link #time()}} */
    Scheduler scheduler();

    /** Advances time for the store and its clients, and runs the tasks that become due. */
    void pass(Duration duration);

    /**
     * {@return the allowance for the store's response time and clock granularity, or zero for a store that responds
     * synchronously}
     */
    default Duration slack() {
        return Duration.ZERO;
    }
}
