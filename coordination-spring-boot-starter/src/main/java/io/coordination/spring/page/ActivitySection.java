package io.coordination.spring.page;

import io.coordination.spring.page.Activity.Contention;
import io.coordination.spring.page.Activity.Gauges;
import io.coordination.spring.page.Activity.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Aggregates the {@link Activity} of all instances for the charts and the table of contended locks. */
final class ActivitySection {

    private static final int MAX_CONTENDED = 10;

    /**
     * @param points the data points, oldest first; the last one ends at the current time
     * @param withoutData always empty; a released field of the endpoint
     */
    record Charts(long stepMillis, List<Point> points, Now now, List<String> withoutData) {}

    /** @param waitMillis the mean wait time per acquisition */
    record Point(
            double locksPerSecond,
            long acquisitions,
            double waitMillis,
            long waiters,
            long queued,
            long backlog,
            long failures) {}

    record Now(long waiters, long queued, long backlog) {}

    /** @param failed the number of waits that ended without acquiring the lock */
    record ContendedLock(String lock, long waits, long failed, double totalMillis, double maxMillis) {}

    private final List<Activity> activities;
    private final List<Contention> ongoingWaits;

    /**
     * @param self the node id of this instance, whose activity is sorted first because it has just read the stored
     *     backlog
     */
    ActivitySection(Collection<Snapshot> snapshots, String self) {
        activities = snapshots.stream()
                .sorted(Comparator.comparing(snapshot -> !snapshot.node().equals(self)))
                .map(Snapshot::activity)
                .toList();
        ongoingWaits = snapshots.stream()
                .flatMap(snapshot -> snapshot.locks().stream())
                .filter(lock -> !LockReader.isInternal(lock.name()))
                .flatMap(lock -> lock.waiters().stream()
                        .map(waiter -> Contention.of(lock.name(), lock.key(), waiter.millis() * 1_000, false)))
                .toList();
    }

    Charts charts() {
        int length = activities.stream()
                .mapToInt(activity -> activity.steps().size())
                .max()
                .orElse(0);
        List<Point> points = new ArrayList<>();
        for (int age = Math.min(length, Activity.STEPS) - 1; age >= 0; age--) {
            points.add(point(age));
        }
        Gauges now = activities.stream().map(Activity::now).reduce(Gauges.ZERO, Gauges::plus);
        return new Charts(
                Activity.STEP.toMillis(), points, new Now(now.waiters(), now.queued(), now.totalBacklog()), List.of());
    }

    private Point point(int age) {
        Step sum = activities.stream()
                .filter(activity -> age < activity.steps().size())
                .map(activity -> activity.steps().get(age))
                .reduce(Step.EMPTY, Step::plus);
        Activity.Counts counts = sum.counts();
        return new Point(
                Math.round(sum.locksPerSecond() * 100) / 100.0,
                counts.acquisitions(),
                counts.acquisitions() == 0 ? 0 : millis(counts.waitMicros() / counts.acquisitions()),
                sum.peak().waiters(),
                sum.peak().queued(),
                sum.peak().totalBacklog(),
                counts.failures());
    }

    /** Includes ongoing waits, because a lock whose holder hangs would otherwise be missing. */
    List<ContendedLock> contendedLocks(PageSettings settings) {
        List<Contention> waits = Stream.concat(
                        activities.stream().flatMap(activity -> activity.contended().stream()), ongoingWaits.stream())
                .toList();
        return Contention.top(waits, MAX_CONTENDED).stream()
                .map(lock -> new ContendedLock(
                        (lock.name() + " " + (lock.key() == null ? "(other keys)" : settings.display(lock.key())))
                                .strip(),
                        lock.waits(),
                        lock.failed(),
                        millis(lock.totalMicros()),
                        millis(lock.maxMicros())))
                .toList();
    }

    private static double millis(long micros) {
        return micros / 1_000.0;
    }
}
