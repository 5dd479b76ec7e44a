package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.causal.PayloadCodec;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.Activity.Contention;
import io.coordination.spring.page.Activity.Counts;
import io.coordination.spring.page.Activity.Gauges;
import io.coordination.spring.page.Activity.Sample;
import io.coordination.spring.page.Activity.Step;
import io.coordination.spring.page.ActivitySection.ContendedLock;
import io.coordination.spring.page.ActivitySection.Point;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ActivityTests {

    private static final long SECOND = 1_000_000_000L;
    private static final Resource SEAT = Resource.of("seat", "12");
    private static final FencingToken TOKEN = new FencingToken(1);

    private final ActivityCounters counters = new ActivityCounters();

    @Test
    void chartPointsAlignDespiteDifferentClocksAndUptimes() {
        Activity longRunning =
                activity(-77_000 * SECOND, 240, i -> new Counts(10L * i, 10_000L * i, 0), new Gauges(1, 2, 3, 40L));
        Activity justStarted =
                activity(5 * SECOND, 6, i -> new Counts(30L * i, 150_000L * i, i / 6), new Gauges(1, 0, 1, 39L));

        List<Point> points = new ActivitySection(
                        List.of(snapshot("young", justStarted), snapshot("old", longRunning)), "old")
                .charts()
                .points();

        assertThat(points)
                .hasSize(60)
                .startsWith(new Point(2, 30, 1, 1, 2, 43, 0))
                .endsWith(new Point(8, 120, 4, 2, 2, 44, 0), new Point(8, 120, 4, 2, 2, 44, 1));
    }

    @Test
    void pauseLosesNoEventsAndCausesNoSpike() {
        List<Step> steps = Activity.steps(List.of(
                new Sample(50 * SECOND, new Counts(100, 0, 1), Gauges.ZERO), new Sample(0, Counts.ZERO, Gauges.ZERO)));

        assertThat(steps)
                .extracting(Step::locksPerSecond, step -> step.counts().failures())
                .containsExactly(tuple(2.0, 1L), tuple(0.0, 0L), tuple(0.0, 0L), tuple(0.0, 0L));
    }

    @Test
    void busyLockCountsAsFailureOnlyIfCallerWaited() {
        counters.notAcquired(SEAT, Duration.ZERO, false, Reason.BUSY);
        assertThat(counters.totals().failures()).isZero();

        counters.waiting(SEAT);
        counters.notAcquired(SEAT, Duration.ofSeconds(1), true, Reason.BUSY);
        assertThat(counters.totals().failures()).isOne();
        assertThat(counters.waiters()).isZero();
    }

    @Test
    void electionLocksAreNotCounted() {
        counters.waiting(Resource.of("leader", "billing"));
        assertThat(counters.waiters()).isZero();

        counters.acquired(Resource.of("leader", "billing"), TOKEN, Duration.ofHours(1), true);
        assertThat(counters.totals()).isEqualTo(Counts.ZERO);
    }

    @Test
    void permitsOfSameLockShareOneRow() {
        recordWait(SEAT, 1);
        recordWait(new Permit(SEAT, 1, 2).resource(), 3);

        assertThat(counters.contended.top(10)).containsExactly(new Contention("seat", "12", 2, 0, 4_000, 3_000));
    }

    @Test
    void excessKeysAreCountedUnderLockName() {
        IntStream.range(0, 1_000).forEach(key -> recordWait(Resource.of("seat", "" + key), 1));

        assertThat(counters.contended.top(1_000))
                .hasSize(ContendedLocks.MAX_KEYS + 1)
                .first()
                .isEqualTo(new Contention("seat", null, 936, 0, 936_000, 1_000));
    }

    @Test
    void contentionExpiresAfterFifteenMinutes() {
        recordWait(SEAT, 1);
        IntStream.range(0, 14).forEach(minute -> counters.contended.startNextMinute());
        assertThat(counters.contended.top(10)).hasSize(1);

        counters.contended.startNextMinute();
        assertThat(counters.contended.top(10)).isEmpty();
    }

    @Test
    void contendedLocksAreSummedAcrossInstancesWithHiddenKeys() {
        recordWait(SEAT, 2);
        recordWait(Resource.named("report"), 3);
        Activity activity = new Activity(List.of(), Gauges.ZERO, counters.contended.top(10));
        ActivitySection section = new ActivitySection(List.of(snapshot("a", activity), snapshot("b", activity)), "a");

        assertThat(section.contendedLocks(new PageSettings(false, true, Duration.ZERO)))
                .containsExactly(
                        new ContendedLock("report", 2, 0, 6, 3), new ContendedLock("seat (hidden)", 2, 0, 4, 2));
    }

    @ParameterizedTest
    @EnumSource(names = {"JACKSON_2", "JACKSON_3"})
    void stepsSurviveJsonRoundTrip(JsonLibrary library) throws Exception {
        List<Step> steps = List.of(new Step(0.125, new Counts(1, 2, 3), new Gauges(4, 5, 6, 7L)), Step.EMPTY);
        Activity activity = new Activity(steps, Gauges.ZERO, List.of());
        PayloadCodec codec = library.internalCodec();

        assertThat(codec.read(codec.write(activity), Activity.class)).isEqualTo(activity);
    }

    private void recordWait(Resource resource, int millis) {
        counters.waiting(resource);
        counters.acquired(resource, TOKEN, Duration.ofMillis(millis), true);
    }

    /** Creates an activity from an initial sample and {@code samples} further samples, taken 5 s apart. */
    private static Activity activity(long startNanos, int samples, IntFunction<Counts> totals, Gauges gauges) {
        List<Sample> newestFirst = IntStream.iterate(samples, i -> i >= 0, i -> i - 1)
                .mapToObj(i -> new Sample(startNanos + 5 * SECOND * i, totals.apply(i), gauges))
                .toList();
        return new Activity(Activity.steps(newestFirst), gauges, List.of());
    }

    private static Snapshot snapshot(String node, @Nullable Activity activity) {
        return new Snapshot(
                node, "1", null, 0, 0, List.of(), List.of(), null, List.of(), List.of(), List.of(), List.of(),
                List.of(), List.of(), null, null, activity, null, null);
    }
}
