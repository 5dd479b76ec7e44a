package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the state and history of each job for all instances. Its compare-and-set operation decides which instance runs
 * a {@linkplain JobTick tick}.
 *
 * <p>Implementations must be thread-safe. Calls block until the store responds or an implementation-specific timeout
 * expires. On failure they throw an unchecked exception, and any of the changes may still have been written or be
 * written later. A change is written at most once, because its version is new. Ticks follow the store's clock, so the
 * clocks of the instances do not matter.
 */
public interface JobStore {

    /** The number of characters after which a history is truncated. All stored text is ASCII. */
    int HISTORY_LENGTH = 5_000;

    /** How long the row of a job is kept after the last instance with that job has gone. */
    Duration RETENTION = Duration.ofDays(90);

    /**
     * The state of a job. Each change has a higher version, and version 0 denotes a job that is not stored.
     */
    record Row(long version, String state) {}

    /**
     * The result of a read.
     *
     * @param now the store's time during the call
     * @param rows the rows by job name; a job that is not stored has no entry
     */
    record Rows(Instant now, Map<String, Row> rows) {}

    /**
     * Replaces the row of a job if it has the expected version.
     *
     * @param history prepended to the stored history in the same atomic operation; may be empty
     */
    record Change(String job, long expected, Row next, String history) {

        /** {@return the history after this change, truncated to its maximum length} */
        public String prependTo(String stored) {
            String combined = history + stored;
            return combined.substring(0, Math.min(combined.length(), HISTORY_LENGTH));
        }
    }

    /** Reads the rows of one or more jobs. */
    Rows read(List<String> jobs);

    /**
     * Applies the changes, and returns the jobs whose change was written. The list contains at least one change, and at
     * most one for each job.
     */
    Set<String> replace(List<Change> changes);

    /** Returns the histories of one or more jobs. A job that is not stored has no entry. */
    Map<String, String> histories(List<String> jobs);

    /** Deletes the rows with a lower version, and their histories. By default, a store keeps all rows. */
    default void deleteOlderThan(long version) {}

    /**
     * Returns a warning, including the remedy, if other instances currently cannot see these rows. Returns null if they
     * can, or if there are no other instances. Does not block.
     */
    default @Nullable String warning() {
        return null;
    }

    /** {@return whether the rows survive when all instances stop} */
    default boolean isPersistent() {
        return true;
    }
}
