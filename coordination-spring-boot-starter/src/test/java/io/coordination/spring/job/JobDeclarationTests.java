package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.annotation.AliasFor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Tests the different ways to declare a job, in one application. A tick is one scheduled execution of a job. A job with
 * a period of one day runs once, at startup.
 */
@Tag("aop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class JobDeclarationTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;
    private final JobInstance instance = instances.start(
            "LOCAL",
            List.of(Schedules.class, Child.class, Exporter.class, Billing.class, Beans.class),
            "spring.aop.proxy-target-class=false",
            "report.name=report",
            "report.cron=0 30 2 29 2 *",
            "report.zone=Asia/Tokyo");

    @Retention(RetentionPolicy.RUNTIME)
    @Scheduled(fixedRateString = "1d")
    @SchedulerLock(catchUp = 1)
    @interface Daily {

        @AliasFor(annotation = SchedulerLock.class, attribute = "name")
        String value();
    }

    static class Schedules extends RecordingBean {

        @Scheduled(cron = "${report.cron}", zone = "${report.zone}")
        @SchedulerLock(name = "${report.name}")
        public void report() {}

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @SchedulerLock(name = "disabled")
        public void disabled() {}

        @Scheduled(fixedDelay = 2, initialDelay = 3, timeUnit = TimeUnit.HOURS)
        @SchedulerLock(name = "delayed")
        public void delayed() {
            recorder.record("delayed");
        }

        @Scheduled(initialDelay = 0)
        @SchedulerLock(name = "oneTime")
        public void oneTime() {
            recorder.record("oneTime");
        }

        @Scheduled(fixedDelay = Long.MAX_VALUE, timeUnit = TimeUnit.NANOSECONDS)
        @SchedulerLock(name = "atEachStart")
        public void atEachStart() {
            recorder.record("atEachStart");
        }

        @Scheduled(fixedRateString = "1d")
        @WithLock(name = "withLock")
        public void withLock() {
            recorder.record("withLock");
        }

        @Scheduled(fixedRateString = "1d")
        public void unlocked() {
            recorder.record("unlocked");
        }

        @SchedulerLock(name = "registered")
        public void registered() {
            recorder.record("registered");
        }

        @Daily("composed")
        public void composed() {
            recorder.record("composed");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock
        void unnamed() {
            recorder.record("unnamed");
        }
    }

    static class Parent extends RecordingBean {

        @Daily("inherited")
        public void inherited() {
            recorder.record("inherited");
        }

        @SchedulerLock(name = "overridden", catchUp = 1)
        public void overridden() {}
    }

    static class Child extends Parent {

        @Override
        @Scheduled(fixedRateString = "1d")
        public void overridden() {
            recorder.record("overridden");
        }
    }

    interface Export {

        @SchedulerLock(name = "onInterface", catchUp = 1)
        void onInterface();

        void onClass();
    }

    static class Exporter extends RecordingBean implements Export {

        @Override
        @Scheduled(fixedRateString = "1d")
        public void onInterface() {
            recorder.record("onInterface");
        }

        @Override
        @Daily("onClass")
        public void onClass() {
            recorder.record("onClass");
        }
    }

    static class Billing extends RecordingBean {

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "billing")
        public void bill() {
            recorder.record("bill");
        }

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "billing")
        public void remind() {
            recorder.record("remind");
        }
    }

    static class Tenant extends RecordingBean {

        private final String tenant;

        Tenant(String tenant) {
            this.tenant = tenant;
        }

        public String getTenant() {
            return tenant;
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "tenant", key = "target.tenant", minimumHold = "23h")
        public void serve() {
            recorder.record(tenant);
        }
    }

    static class Late extends RecordingBean {

        @Daily("late")
        public void run() {
            recorder.record("late");
        }
    }

    static class Replaceable extends RecordingBean {

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "replaceable")
        public void run() {
            recorder.record(toString());
        }
    }

    /** A scope with a single bean that, like Spring Cloud's refresh scope, destroys the bean when it is removed. */
    static class RefreshScope extends SimpleThreadScope {

        private Runnable destructionCallback = () -> {};

        @Override
        public void registerDestructionCallback(String name, Runnable callback) {
            destructionCallback = callback;
        }

        @Override
        public Object remove(String name) {
            destructionCallback.run();
            return super.remove(name);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Beans {

        @Bean
        Tenant north() {
            return new Tenant("north");
        }

        @Bean
        Tenant south() {
            return new Tenant("south");
        }

        @Bean
        @Scope("prototype")
        Tenant newTenant(String tenant) {
            return new Tenant(tenant);
        }

        @Bean
        @Lazy
        Late late() {
            return new Late();
        }

        @Bean
        @Scope("refresh")
        Replaceable replaceable() {
            return new Replaceable();
        }

        @Bean
        static CustomScopeConfigurer scopes() {
            CustomScopeConfigurer scopes = new CustomScopeConfigurer();
            scopes.addScope("refresh", new RefreshScope());
            return scopes;
        }

        @Bean
        SchedulingConfigurer programmaticTasks(Schedules schedules) {
            return tasks -> tasks.addFixedRateTask(schedules::registered, Duration.ofDays(1));
        }
    }

    private void assertRanOnceAsJob(String job, String recordedAs) {
        JobRun stored = instance.awaitHistory(job, 1).get(0);
        assertThat(stored.outcome()).isEqualTo(JobRun.Outcome.SUCCEEDED);
        assertThat(runs.runsOf(recordedAs)).extracting(RecordedRuns.Run::tick).containsExactly(stored.tick());
    }

    @ParameterizedTest
    @ValueSource(strings = {"composed", "inherited", "overridden", "onInterface", "onClass"})
    void annotationsMayBeComposedOrInherited(String job) {
        assertThat(AopUtils.isJdkDynamicProxy(instance.bean(Export.class))).isTrue();
        assertRanOnceAsJob(job, job);
    }

    @Test
    void unnamedJobUsesLockName() {
        assertRanOnceAsJob("Schedules.unnamed", "unnamed");
    }

    @Test
    void placeholdersResolveNameCronAndZone() {
        JobStatus report = instance.status("report");
        assertThat(report.schedules()).containsExactly("cron 0 30 2 29 2 * in Asia/Tokyo");
        assertThat(report.nextRun()).asString().endsWith("-02-28T17:30:00Z");
    }

    @Test
    void noTickRunsDuringInitialDelay() {
        runs.awaitRuns("composed", 1);
        JobStatus delayed = instance.status("delayed");
        assertThat(delayed.schedules()).containsExactly("fixedDelay PT2H");
        assertThat(Duration.between(Instant.now(), delayed.nextRun()))
                .isBetween(Duration.ofMinutes(150), Duration.ofMinutes(181));
        assertThat(runs.runsOf("delayed")).isEmpty();
    }

    @Test
    void disabledScheduleIsNotAJob() {
        assertThat(instance.jobs().names()).isSorted().doesNotContain("disabled");
        assertThat(instance.jobs().status("disabled")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"oneTime", "atEachStart", "withLock", "unlocked", "registered"})
    void otherScheduledTasksAreNotTreatedAsJobs(String task) {
        assertThat(runs.awaitRuns(task, 1).get(0).tick()).isNull();
        assertThat(instance.jobs().names()).doesNotContain(task);
    }

    @Test
    void keyFromBeanCreatesOneJobPerBean() {
        instance.context().getBean("newTenant", "east");
        instance.context().getBean("newTenant", "west");
        for (String tenant : List.of("north", "south", "east", "west")) {
            assertRanOnceAsJob("tenant [" + tenant + "]", tenant);
        }
    }

    @Test
    void methodsSharingALockBothRunInEachTick() {
        eventually(() -> assertThat(runs.tickTimes("bill").stream().filter(runs.tickTimes("remind")::contains))
                .hasSizeGreaterThanOrEqualTo(2));
        for (String job : List.of("billing (Billing.bill)", "billing (Billing.remind)")) {
            assertThat(instance.awaitHistory(job, 1))
                    .extracting(JobRun::outcome)
                    .containsOnly(JobRun.Outcome.SUCCEEDED);
        }
    }

    @Test
    void lazyBeanRegistersJobWhenCreated() {
        List<String> registeredJobs = new CopyOnWriteArrayList<>();
        instance.jobs().addJobListener(registeredJobs::add);
        assertThat(registeredJobs).contains("composed").doesNotContain("late");
        instance.bean(Late.class);
        assertRanOnceAsJob("late", "late");
        assertThat(registeredJobs).contains("late");
    }

    @Test
    void refreshedBeanTakesOverJob() {
        String first = instance.bean(Replaceable.class).toString();
        runs.awaitRuns(first, 1);
        instance.context().getBeanFactory().destroyScopedBean("replaceable");
        assertThat(instance.jobs().names()).doesNotContain("replaceable");

        String second = instance.bean(Replaceable.class).toString();
        runs.awaitRuns(second, 2);
        assertThat(instance.jobs().names())
                .filteredOn(name -> name.startsWith("replaceable"))
                .containsExactly("replaceable");
        assertThat(runs.tickTimes(first)).allMatch(runs.tickTimes(second).get(0)::isAfter);
    }

    @Test
    void scheduledTasksEndpointShowsLastAndNextRun() {
        var endpoint = new ScheduledTasksEndpoint(List.of(instance.bean(ScheduledTaskHolder.class)));
        instance.awaitHistory("composed", 1);
        assertThat(endpoint.scheduledTasks().getFixedRate())
                .filteredOn(task -> task.getRunnable().getTarget().endsWith("Schedules.composed"))
                .singleElement()
                .satisfies(task -> {
                    assertThat(task.getLastExecution().getStatus()).hasToString("SUCCESS");
                    assertThat(Duration.between(
                                    Instant.now(), task.getNextExecution().getTime()))
                            .isBetween(Duration.ofHours(23), Duration.ofHours(25));
                });
    }
}
