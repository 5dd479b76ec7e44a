package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.internal.JobIdentity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time which ticks run late, and which are skipped. */
class LateTickTests {

    private static final JobIdentity BILLING = new JobIdentity("billing", "billing", Set.of(), true);
    private static final Schedule EVERY_MINUTE = new Schedule.Cron(
            "0 * * * * *", time -> time.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60));

    private final VirtualJobs jobs = new VirtualJobs();

    private Instant runFirstInstance() {
        JobRegistry first = jobs.start("first");
        List<Instant> ticks = jobs.add(first, BILLING, EVERY_MINUTE);
        jobs.advanceSeconds(90);
        first.stop();
        return ticks.get(ticks.size() - 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void latestMissedTickRunsOnceOnOneOfTheInstances(boolean runsMissedTick) {
        jobs.settings = jobs.settings.withRunsMissedTick(runsMissedTick);
        Instant last = runFirstInstance();
        jobs.advanceSeconds(300);

        List<Instant> second = jobs.add(jobs.start("second"), BILLING, EVERY_MINUTE);
        List<Instant> third = jobs.add(jobs.start("third"), BILLING, EVERY_MINUTE);
        jobs.advanceSeconds(5);

        assertThat(Stream.concat(second.stream(), third.stream()))
                .isEqualTo(runsMissedTick ? List.of(last.plusSeconds(300)) : List.of());
    }

    @Test
    void newJobHasNoMissedTick() {
        jobs.settings = jobs.settings.withRunsMissedTick(true);
        jobs.advanceSeconds(90);

        List<Instant> ticks = jobs.add(jobs.start("first"), BILLING, EVERY_MINUTE);
        jobs.advanceSeconds(5);

        assertThat(ticks).isEmpty();
    }

    @Test
    void tickDuringARunIsStillSkipped() {
        jobs.settings = jobs.settings.withRunsMissedTick(true);

        List<Instant> ticks = jobs.add(jobs.start("first"), BILLING, EVERY_MINUTE, () -> Duration.ofSeconds(70));
        jobs.advanceSeconds(190);

        assertThat(ticks).containsExactly(ticks.get(0), ticks.get(0).plusSeconds(120));
    }

    @Test
    void ticksDuringARunAreCaughtUpOnRequest() {
        jobs.settings = jobs.settings.withCatchUp(10);
        List<Instant> ticks = jobs.add(jobs.start("first"), BILLING, EVERY_MINUTE, () -> Duration.ofSeconds(70));

        jobs.advanceSeconds(240);

        Instant first = ticks.get(0);
        assertThat(ticks).startsWith(first, first.plusSeconds(60), first.plusSeconds(120));
    }

    @Test
    void busyLockDelaysACronTick() {
        jobs.isLockBusy = true;
        List<Instant> ticks = jobs.add(jobs.start("first"), BILLING, EVERY_MINUTE);
        jobs.advanceSeconds(90);

        jobs.isLockBusy = false;
        jobs.advanceSeconds(10);

        assertThat(ticks).hasSize(1);
    }

    @Test
    void busyLockDelaysOneFixedRateTickAndSkipsTheOthers() {
        jobs.isLockBusy = true;
        JobRegistry instance = jobs.start("first");
        List<Instant> ticks = jobs.add(instance, BILLING, new Schedule.FixedRate(Duration.ofMinutes(1)));
        jobs.advanceSeconds(150);
        assertThat(ticks).isEmpty();

        jobs.isLockBusy = false;
        jobs.advanceSeconds(60);

        assertThat(ticks).containsExactly(ticks.get(0), ticks.get(0).plusSeconds(60));
        assertThat(instance.histories(List.of("billing")).get("billing"))
                .filteredOn(run -> run.outcome() == JobRun.Outcome.SKIPPED)
                .isNotEmpty()
                .noneMatch(run -> ticks.contains(run.tick().time()));
    }
}
