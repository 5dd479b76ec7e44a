package io.coordination.job;

import io.coordination.job.JobStore.Row;
import io.coordination.job.internal.JobIdentity;
import io.coordination.runtime.SanitizingLogger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Finds a job's row, so that the job keeps its name, its ticks and its pause when a version of the application adds or
 * removes another method with the same lock. Each method leaves its mark in its row, as a cursor. A row without marks
 * is recognized by its schedules. Performs no I/O and is not thread-safe.
 */
final class RowChoice {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");
    private static final String MARK = "m";

    final JobIdentity identity;
    private boolean isDue = true;

    RowChoice(JobIdentity identity) {
        this.identity = identity;
    }

    /**
     * Makes the next read look at both candidates again, because another version may have begun to use the other one.
     */
    void reconsider() {
        isDue = true;
    }

    List<String> rowsToRead(String current) {
        return isDue ? candidates() : List.of(current);
    }

    /** Returns the name of the job's row, or empty if no choice is due or a candidate was not read. */
    Optional<String> chooseIfDue(List<String> requested, Map<String, Row> rows, Timetable timetable) {
        if (!isDue || !requested.containsAll(candidates())) {
            return Optional.empty();
        }
        isDue = false;
        return Optional.of(choose(rows, timetable));
    }

    List<String> candidates() {
        return Stream.of(identity.lock(), identity.methodName()).distinct().toList();
    }

    JobState withMark(JobState state, ClockReading now) {
        String mark = markOf(identity.methodName());
        if (candidates().size() == 1 || state.cursors().containsKey(mark)) {
            return state;
        }
        Map<String, Instant> cursors = new HashMap<>(state.cursors());
        cursors.put(mark, now.time());
        return state.withCursors(cursors, state.lastCronTick());
    }

    /** If both candidates belong to the job, the one that was written last wins. */
    private String choose(Map<String, Row> rows, Timetable timetable) {
        Row lockRow = rows.get(identity.lock());
        Row methodRow = rows.get(identity.methodName());
        if (lockRow == null || (methodRow != null && methodRow.version() >= lockRow.version())) {
            return methodRow == null ? identity.defaultName() : identity.methodName();
        }
        Map<String, Instant> cursors =
                JobFormat.parseState(identity.lock(), lockRow).cursors();
        boolean ownsLockRow = identity.sharesLock()
                ? ownsSharedRow(cursors, timetable, methodRow == null)
                : methodRow == null
                        || cursors.containsKey(markOf(identity.methodName()))
                        || cursors.keySet().stream().noneMatch(id -> id.startsWith(MARK));
        return ownsLockRow ? identity.lock() : identity.methodName();
    }

    private boolean ownsSharedRow(Map<String, Instant> cursors, Timetable timetable, boolean isNewMethod) {
        String ownMark = markOf(identity.methodName());
        Set<String> otherMarks = identity.otherMethodNames().stream()
                .filter(name -> !name.equals(identity.methodName()))
                .map(RowChoice::markOf)
                .collect(Collectors.toSet());
        Optional<String> owner = findLatest(cursors, id -> id.equals(ownMark) || otherMarks.contains(id));
        if (owner.isPresent()) {
            return owner.get().equals(ownMark);
        }
        boolean hasLatestSchedule = findLatest(cursors, id -> !id.startsWith(MARK))
                .filter(timetable::hasSchedule)
                .isPresent();
        if (hasLatestSchedule && !identity.hasDistinctSchedules() && isNewMethod) {
            log.warn(
                    "The stored job {} may be any of the methods that share its lock and its schedule, so {} starts as a"
                            + " new job. Its ticks may run twice until the instances of the previous version have"
                            + " stopped. To avoid that, give a new method another schedule or another lock.",
                    identity.lock(),
                    identity.methodName());
        }
        return hasLatestSchedule && identity.hasDistinctSchedules();
    }

    private static Optional<String> findLatest(Map<String, Instant> cursors, Predicate<String> idFilter) {
        return cursors.entrySet().stream()
                .filter(cursor -> idFilter.test(cursor.getKey()))
                .max(Map.Entry.<String, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
    }

    private static String markOf(String methodName) {
        return MARK + Timetable.checksum(methodName);
    }
}
