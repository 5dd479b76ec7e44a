package io.coordination.job;

import java.time.Duration;

/**
 * How a job is run.
 *
 * @param lease a run counts as crashed when its instance has been silent for so long
 * @param retriesAfterCrash how often a tick is repeated because its run has crashed; from 0 to {@value #MAXIMUM_RETRIES}
 * @param catchUp how many of the latest missed ticks are made up; from 0 to {@value #MAXIMUM_CATCH_UP}
 * @param waitsForLock whether a cron tick stays due while the lock of the job is busy
 * @param firesWithoutStore whether the job is called at its ticks also while the store does not answer
 */
public record JobSettings(
        Duration lease, int retriesAfterCrash, int catchUp, boolean waitsForLock, boolean firesWithoutStore) {

    /** The largest value of {@link #retriesAfterCrash}. */
    public static final int MAXIMUM_RETRIES = 100;

    /** The largest value of {@link #catchUp}. */
    public static final int MAXIMUM_CATCH_UP = 1_000;

    /** A shorter lease would take a short pause for a crash. */
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(1);

    public JobSettings {
        requireAtMost("retriesAfterCrash", retriesAfterCrash, MAXIMUM_RETRIES);
        requireAtMost("catchUp", catchUp, MAXIMUM_CATCH_UP);
        lease = lease.compareTo(SHORTEST_LEASE) < 0 ? SHORTEST_LEASE : lease;
    }

    /** {@return settings that repeat nothing and make up nothing} */
    public static JobSettings of(Duration lease) {
        return new JobSettings(lease, 0, 0, false, false);
    }

    public JobSettings withRetriesAfterCrash(int value) {
        return new JobSettings(lease, value, catchUp, waitsForLock, firesWithoutStore);
    }

    public JobSettings withCatchUp(int value) {
        return new JobSettings(lease, retriesAfterCrash, value, waitsForLock, firesWithoutStore);
    }

    public JobSettings withWaitsForLock(boolean value) {
        return new JobSettings(lease, retriesAfterCrash, catchUp, value, firesWithoutStore);
    }

    public JobSettings withFiresWithoutStore(boolean value) {
        return new JobSettings(lease, retriesAfterCrash, catchUp, waitsForLock, value);
    }

    private static void requireAtMost(String name, int value, int maximum) {
        if (value < 0 || value > maximum) {
            throw new IllegalArgumentException(name + " must be from 0 to " + maximum + ", but was " + value + ".");
        }
    }
}
