package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.internal.JobIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests in virtual time that jobs with one lock take turns, whatever their schedules and minimum holds. */
class SharedLockTests {

    private static final JobIdentity IMPORT = new JobIdentity("books", "import", Set.of("closing"), true);
    private static final JobIdentity CLOSING = new JobIdentity("books", "closing", Set.of("import"), true);

    enum Kind {
        CRON,
        FIXED_RATE,
        FIXED_DELAY;

        Schedule every(int seconds, int offset) {
            return switch (this) {
                case CRON ->
                    new Schedule.Cron(
                            "every " + seconds,
                            time -> Instant.ofEpochSecond(
                                    (Math.floorDiv(time.getEpochSecond() - offset, seconds) + 1) * seconds + offset));
                case FIXED_RATE -> new Schedule.FixedRate(Duration.ofSeconds(seconds));
                case FIXED_DELAY -> new Schedule.FixedDelay(Duration.ofSeconds(seconds));
            };
        }
    }

    /** How a job that is due every 10 s occupies the lock. */
    enum Load {
        HALF_OF_THE_TIME(5_000, 0),
        HELD_NEARLY_ALWAYS(10, 9_990),
        HELD_ALWAYS(10, 10_000),
        HELD_FOR_SEVERAL_TICKS(10, 30_000),
        RUNS_ALWAYS(20_000, 0);

        final int runMillis;
        final int holdMillis;

        Load(int runMillis, int holdMillis) {
            this.runMillis = runMillis;
            this.holdMillis = holdMillis;
        }
    }

    private final VirtualJobs jobs = new VirtualJobs();
    private final List<Instant> imports = new ArrayList<>();
    private final List<Instant> closings = new ArrayList<>();
    private long lockedUntil = Long.MIN_VALUE;

    private void add(JobRegistry instance, JobIdentity job, Schedule schedule, int runMillis, int holdMillis) {
        HoldLimits hold = new HoldLimits(Duration.ofMillis(holdMillis), Schedule.MAX_INTERVAL);
        Object unused = instance.add(
                job,
                jobs.settings,
                schedule,
                Duration.ZERO,
                firing -> after(0, () -> {
                    JobTick tick = firing.begin(hold);
                    if (tick != null && jobs.time.nanos() < lockedUntil) {
                        Object stored = firing.end(JobCallResult.NotRun.LOCK_BUSY);
                    } else if (tick != null) {
                        lockFor(Math.max(runMillis, holdMillis));
                        (job.equals(IMPORT) ? imports : closings).add(tick.time());
                        after(runMillis, () -> {
                            Object stored = firing.end(new JobCallResult.Ran(null));
                        });
                    }
                }));
    }

    private void lockFor(int millis) {
        lockedUntil = jobs.time.nanos() + Duration.ofMillis(millis).toNanos();
    }

    private void after(int millis, Runnable task) {
        Object unused =
                jobs.time.at(jobs.time.nanos() + Duration.ofMillis(millis).toNanos(), task);
    }

    static Stream<Arguments> combinations() {
        List<Arguments> all = new ArrayList<>();
        for (Kind frequent : Kind.values()) {
            for (Load load : Load.values()) {
                for (Kind rare : Kind.values()) {
                    for (int variant = 0; variant < 8; variant++) {
                        all.add(Arguments.of(
                                frequent, load, rare, 100 * (variant & 1), 3 * (variant >> 1 & 1), 1 + (variant >> 2)));
                    }
                }
            }
        }
        return all.stream();
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void rareJobRunsEachTickBesideAFrequentOne(
            Kind frequent, Load load, Kind rare, int holdMillis, int catchUp, int instances) {
        jobs.settings = jobs.settings.withCatchUp(catchUp);
        List<JobRun.Skip> lost = new ArrayList<>();
        for (int number = 0; number < instances; number++) {
            JobRegistry instance = jobs.start("instance-" + number);
            instance.addSkipListener((job, skip) -> lost.addAll(job.equals("closing") ? List.of(skip) : List.of()));
            add(instance, IMPORT, frequent.every(10, 0), load.runMillis, load.holdMillis);
            add(instance, CLOSING, rare.every(120, 1), 1_000, holdMillis);
        }

        jobs.advanceSeconds(600);

        assertThat(closings).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(4);
        assertThat(lost).isEmpty();
        assertThat(imports).doesNotHaveDuplicates().hasSizeGreaterThan(12);
    }

    @ParameterizedTest
    @EnumSource
    void tickWaitsForADirectCall(Kind kind) {
        lockFor(3_650_000);
        add(jobs.start("a"), JobIdentity.of("books"), kind.every(3_600, 1), 1_000, 100);
        jobs.advanceSeconds(3_649);
        assertThat(closings).isEmpty();

        jobs.advanceSeconds(12);

        assertThat(closings).isNotEmpty();
    }

    @Test
    void ownMinimumHoldSkipsCronTicks() {
        add(jobs.start("a"), CLOSING, Kind.CRON.every(10, 0), 1_000, 25_000);

        jobs.advanceSeconds(70);

        Instant first = closings.get(0);
        assertThat(closings).containsExactly(first, first.plusSeconds(30), first.plusSeconds(60));
    }
}
