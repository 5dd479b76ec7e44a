package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobTick;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests which jobs run a tick that has passed while no instance was running. */
@Tag("integration")
class MissedTickTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    static class Jobs extends RecordingBean {

        @Scheduled(cron = "0 0 3 * * *", zone = "UTC")
        @SchedulerLock(name = "late")
        public void late() {
            recorder.record("late");
        }

        @Scheduled(cron = "0 0 3 * * *", zone = "UTC")
        @SchedulerLock(name = "punctual", catchUp = 0)
        public void punctual() {
            recorder.record("punctual");
        }

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "clock")
        public void clock() {
            recorder.record("clock");
        }
    }

    @Test
    void latestMissedTickRunsLateUnlessTheJobSetsCatchUp() {
        JobInstance first = instances.start("H2", List.of(Jobs.class), "clock.date=2131-03-15T12:00:00Z");
        instances.runs.awaitRuns("clock", 1);
        first.context().close();

        instances.start("H2", List.of(Jobs.class), "clock.date=2131-03-18T12:00:00Z");
        instances.runs.awaitRuns("late", 1);
        instances.runs.awaitMoreRuns("clock", 1);

        assertThat(instances.runs.runsOf("late"))
                .extracting(RecordedRuns.Run::tick)
                .containsExactly(new JobTick(Instant.parse("2131-03-18T03:00:00Z"), JobTick.Cause.CATCH_UP, 1));
        assertThat(instances.runs.runsOf("punctual")).isEmpty();
    }
}
