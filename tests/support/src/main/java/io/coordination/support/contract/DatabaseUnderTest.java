package io.coordination.support.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

/** The database behind a port: its clock, and the application's transactions. */
public interface DatabaseUnderTest {

    /**
     * Lets the time pass for all stored rows. The database clock may also keep running, so contracts use durations of
     * minutes or more.
     */
    void advance(Duration duration);

    /** Runs the work in a transaction of the calling thread. Rolls back if the work throws an exception. */
    void inTransaction(Runnable work);

    /** Runs the work in a transaction of the calling thread, and then rolls back. */
    default void inRolledBackTransaction(Runnable work) {
        RuntimeException rollback = new IllegalStateException("Rolled back on purpose");
        assertThatThrownBy(() -> inTransaction(() -> {
                    work.run();
                    throw rollback;
                }))
                .isSameAs(rollback);
    }
}
