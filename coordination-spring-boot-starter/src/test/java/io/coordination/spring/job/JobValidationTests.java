package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.SchedulerLock;
import io.coordination.spring.method.InvalidAnnotationException;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** Verifies that mistakes in the annotation are reported at startup. */
@ExtendWith(OutputCaptureExtension.class)
class JobValidationTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    static class InvalidJobs {

        @Scheduled(cron = RecordingBean.NEVER)
        @SchedulerLock(retriesAfterCrash = 101)
        public void manyRetries() {}

        @Scheduled(cron = RecordingBean.NEVER)
        @SchedulerLock(catchUp = -2)
        public void negativeCatchUp() {}

        @SchedulerLock(catchUp = 1)
        public void unscheduled() {}

        @Scheduled(cron = RecordingBean.NEVER)
        @SchedulerLock(key = "#tenant")
        public void unknownArgument() {}

        @Scheduled(cron = RecordingBean.NEVER)
        @SchedulerLock(retriesAfterCrash = 100, catchUp = 1_000)
        public void atTheLimits() {}
    }

    @Test
    void startupFailureNamesEachInvalidMethod() {
        assertThatThrownBy(() -> instances.start("LOCAL", List.of(InvalidJobs.class)))
                .isInstanceOf(InvalidAnnotationException.class)
                .hasMessageContainingAll(
                        "manyRetries(): retriesAfterCrash must be from 0 to 100, but was 101.",
                        "negativeCatchUp(): catchUp must be from 0 to 1000, but was -2.",
                        "unscheduled(): retriesAfterCrash and catchUp need a schedule.",
                        "unknownArgument()")
                .hasMessageNotContaining("atTheLimits");
    }

    static class WithoutTenant {

        public String getTenant() {
            return null;
        }

        @Scheduled(cron = RecordingBean.NEVER)
        @SchedulerLock(name = "billing", key = "target.tenant")
        public void bill() {}
    }

    @Test
    void nullJobKeyFailsStartup() {
        assertThatThrownBy(() -> instances.start("LOCAL", List.of(WithoutTenant.class)))
                .hasMessageContainingAll("bill", "target.tenant");
    }

    static class Tenants {

        @SchedulerLock(name = "withoutKey", minimumHold = "23h")
        public void withoutKey(String tenant) {}

        @SchedulerLock(name = "withKey", key = "#tenant", minimumHold = "23h")
        public void withKey(String tenant) {}

        @SchedulerLock(name = "withoutHold")
        public void withoutHold(String tenant) {}

        @SchedulerLock(name = "withoutArguments", minimumHold = "23h")
        public void withoutArguments() {}
    }

    @Test
    void startupWarnsOfMinimumHoldWithArgumentsButNoKey(CapturedOutput output) {
        instances.start("LOCAL", List.of(Tenants.class));
        assertThat(output.getAll().lines().filter(line -> line.contains("add a key to the annotation")))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("WARN", "Tenants.withoutKey");
    }
}
