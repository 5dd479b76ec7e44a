package io.coordination.test;

import io.coordination.lock.LeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A store as the contract suites see it: with its wake-ups, its time, and a way to let time pass. */
public interface StoreUnderTest {

    /** {@return what is tested} */
    LeaseStore store();

    /** {@return what gives hints; null if nothing does} */
    @Nullable
    WakeUps wakeUps();

    /** {@return the clocks of the clients} */
    TimeSource time();

    /** {@return a timer on the scale of {@link #time()}} */
    Scheduler scheduler();

    /** Lets time pass for the store and its clients, and runs the tasks that become due. */
    void pass(Duration duration);

    /** {@return how long the store takes to answer at most, and how coarse its clock may be; zero for one that answers in the call} */
    default Duration slack() {
        return Duration.ZERO;
    }
}
