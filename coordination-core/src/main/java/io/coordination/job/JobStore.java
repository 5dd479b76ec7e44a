package io.coordination.job;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state and the history of each job for all instances. Its compare-and-set decides which instance runs a tick.
 *
 * <p>Threads: any. Blocking: until the store has answered, or a timeout of its own. Failure: an unchecked exception is thrown, and each change may
 * be written then, also later. Duplicates and order: a change is written at most once, because its version is new. Time: ticks follow the clock of
 * the store, so the clocks of the instances do not matter.
 */
public interface JobStore {

    /** A history is cut after so many characters. All stored texts are ASCII. */
    int HISTORY_LENGTH = 5_000;

    /** The state of a job. Each change has a higher version, and version 0 stands for a job that is not stored. */
    record Row(long version, String state) {}

    /**
     * The answer to a read.
     *
     * @param now the time of the store during the call
     * @param rows by the name of the job; a job that is not stored has none
     */
    record Rows(Instant now, Map<String, Row> rows) {}

    /**
     * Replaces the row of a job, if it has the expected version.
     *
     * @param history goes before the stored history in the same atomic step; may be empty
     */
    record Change(String job, long expected, Row next, String history) {

        /** {@return the history after this change, cut to its maximum length} */
        public String prependTo(String stored) {
            String all = history + stored;
            return all.substring(0, Math.min(all.length(), HISTORY_LENGTH));
        }
    }

    /** Reads the rows of one or more jobs. */
    Rows read(List<String> jobs);

    /** Returns the jobs whose change was written. The list has at least one change, and at most one for each job. */
    Set<String> replace(List<Change> changes);

    /** Returns the histories of one or more jobs. A job that is not stored has none. */
    Map<String, String> histories(List<String> jobs);

    /** Returns why other instances do not see these rows now, with the remedy; null if they do, or if there are none. Does not block. */
    default @Nullable String warning() {
        return null;
    }
}
