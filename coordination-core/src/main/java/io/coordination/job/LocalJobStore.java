package io.coordination.job;

import io.coordination.Internal;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.time.TimeSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores jobs in memory for the lifetime of this process.
 *
 * @hidden
 */
@Internal
public final class LocalJobStore implements JobStore {

    /** The first part of the warning for an application with several instances. */
    public static final String NOT_SHARED_WARNING =
            "Each instance schedules its jobs independently, so a job without a minimumHold may run"
                    + " once on each instance for the same tick. No other instance retries a crashed run, and"
                    + " the history and missed ticks are lost on restart.";

    private final TimeSource time;
    private final @Nullable String warning;
    private final Map<String, Row> rows = new HashMap<>();
    private final Map<String, String> histories = new HashMap<>();

    /** Creates a store whose ticks follow the wall clock of {@code time}. */
    public LocalJobStore(TimeSource time) {
        this(time, null);
    }

    /** Creates a store for an application whose instances share their locks but not their jobs. */
    public LocalJobStore(TimeSource time, @Nullable String warning) {
        this.time = time;
        this.warning = warning;
    }

    @Override
    public @Nullable String warning() {
        return warning;
    }

    @Override
    public boolean isPersistent() {
        return false;
    }

    @Override
    public Rows read(List<String> jobs) {
        return new Rows(Instant.EPOCH.plus(time.micros(), ChronoUnit.MICROS), select(rows, jobs));
    }

    @Override
    public synchronized Set<String> replace(List<Change> changes) {
        Set<String> written = new HashSet<>();
        for (Change change : changes) {
            Row stored = rows.get(change.job());
            if ((stored == null ? 0 : stored.version()) == change.expected()) {
                histories.put(change.job(), change.prependTo(histories.getOrDefault(change.job(), "")));
                rows.put(change.job(), change.next());
                written.add(change.job());
            }
        }
        return written;
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        return select(histories, jobs);
    }

    @Override
    public synchronized void deleteOlderThan(long version) {
        rows.values().removeIf(row -> row.version() < version);
        histories.keySet().retainAll(rows.keySet());
    }

    private synchronized <T> Map<String, T> select(Map<String, T> source, List<String> jobs) {
        Map<String, T> found = new HashMap<>();
        for (String job : jobs) {
            T value = source.get(job);
            if (value != null) {
                found.put(job, value);
            }
        }
        return found;
    }
}
