package io.coordination.job;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import java.time.Duration;

/**
 * The settings that control how a job runs.
 *
 * @param lease the time without a heartbeat from the running instance after which a run counts as crashed
 * @param retriesAfterCrash the number of times a {@linkplain JobTick tick} is retried after its run has crashed, from 0
 *     to {@value #MAXIMUM_RETRIES}
 * @param catchUp the number of most recent missed ticks to catch up on, from 0 to {@value #MAXIMUM_CATCH_UP}
 * @param waitsForLock has no effect, because every job waits for its lock
 * @param firesWithoutStore whether the job is called at its ticks even while the store is unavailable
 * @param runsMissedTick whether the latest cron tick runs late if no instance could run it on time. Unlike {@code catchUp}, this does not apply to ticks that pass during a run
 * @hidden
 */
@Internal
public record JobSettings(
        Duration lease,
        int retriesAfterCrash,
        int catchUp,
        boolean waitsForLock,
        boolean firesWithoutStore,
        boolean runsMissedTick) {

    /** The maximum value of {@link #retriesAfterCrash}. */
    public static final int MAXIMUM_RETRIES = 100;

    /** The maximum value of {@link #catchUp}. */
    public static final int MAXIMUM_CATCH_UP = 1_000;

    /** With a shorter lease, a brief pause would be mistaken for a crash. */
    private static final Duration MIN_LEASE = Duration.ofSeconds(1);

    public JobSettings {
        Bounds.requireBetween("retriesAfterCrash", retriesAfterCrash, 0, MAXIMUM_RETRIES);
        Bounds.requireBetween("catchUp", catchUp, 0, MAXIMUM_CATCH_UP);
        lease = lease.compareTo(MIN_LEASE) < 0 ? MIN_LEASE : lease;
    }

    /** Creates settings with which a missed tick is lost. */
    public JobSettings(
            Duration lease, int retriesAfterCrash, int catchUp, boolean waitsForLock, boolean firesWithoutStore) {
        this(lease, retriesAfterCrash, catchUp, waitsForLock, firesWithoutStore, false);
    }

    /** {@return settings without retries or catch-up} */
    public static JobSettings of(Duration lease) {
        return new JobSettings(lease, 0, 0, false, false);
    }

    public JobSettings withRetriesAfterCrash(int value) {
        return new JobSettings(lease, value, catchUp, waitsForLock, firesWithoutStore, runsMissedTick);
    }

    public JobSettings withCatchUp(int value) {
        return new JobSettings(lease, retriesAfterCrash, value, waitsForLock, firesWithoutStore, runsMissedTick);
    }

    public JobSettings withWaitsForLock(boolean value) {
        return new JobSettings(lease, retriesAfterCrash, catchUp, value, firesWithoutStore, runsMissedTick);
    }

    public JobSettings withFiresWithoutStore(boolean value) {
        return new JobSettings(lease, retriesAfterCrash, catchUp, waitsForLock, value, runsMissedTick);
    }

    public JobSettings withRunsMissedTick(boolean value) {
        return new JobSettings(lease, retriesAfterCrash, catchUp, waitsForLock, firesWithoutStore, value);
    }
}
