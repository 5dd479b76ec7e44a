package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobRun;
import io.coordination.job.JobTick;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.annotation.AliasFor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Tests for jobs with other advice, and for jobs that complete after their method has returned. A job with a period of
 * one day runs once, at startup. A tick is one time at which a job is due.
 */
@Tag("aop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class JobAdviceTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;
    private final JobInstance instance = instances.start(
            "H2",
            List.of(JobInstances.FullAutoConfiguration.class, Advice.class, Jobs.class, Publishers.class),
            "spring.task.execution.mode=force",
            "coordination.operations.concurrency=8");

    @Retention(RetentionPolicy.RUNTIME)
    @Scheduled(fixedRateString = "1d")
    @SchedulerLock
    @interface Daily {

        @AliasFor(annotation = SchedulerLock.class, attribute = "name")
        String value();

        @AliasFor(annotation = SchedulerLock.class)
        String minimumHold() default "";
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableResilientMethods
    static class Advice {

        /** Simulates a feature toggle that is off for the first two calls of each method. */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor featureToggleAdvisor() {
            Map<Method, Integer> calls = new ConcurrentHashMap<>();
            return createOuterAdvisor(
                    "switched*", call -> calls.merge(call.getMethod(), 1, Integer::sum) > 2 ? call.proceed() : null);
        }

        /** Decorates the result with operators, as the timers and circuit breakers of other libraries do. */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor decoratingAdvisor() {
            return createOuterAdvisor(
                    "decorated*", call -> ((Mono<?>) call.proceed()).hide().timeout(Duration.ofHours(1)));
        }

        /**
         * Defers the subscription, as reactive transactions and Micrometer's aspects may do. The method's publisher is
         * then not a parent of the result.
         */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor deferringAdvisor() {
            return createOuterAdvisor("deferred*", call -> {
                Mono<?> inner = (Mono<?>) call.proceed();
                return Mono.defer(() -> inner);
            });
        }

        private static Advisor createOuterAdvisor(String methodNamePattern, MethodInterceptor advice) {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
            advisor.setMappedName(methodNamePattern);
            advisor.setClassFilter(RecordingBean.class::isAssignableFrom);
            advisor.setOrder(0);
            return advisor;
        }
    }

    static class Jobs extends RecordingBean {

        @Autowired
        JdbcTemplate jdbc;

        @Async
        @Daily("async")
        public void async() throws Exception {
            recorder.recordAndWait("async");
            throw new IllegalStateException();
        }

        @Daily("operation")
        @AtomicOperation("operation")
        public void operation() throws Exception {
            recorder.recordAndWait("operation");
            throw new IllegalStateException();
        }

        @Daily(value = "retried", minimumHold = "1h")
        @Retryable(delay = 1)
        public void retried() {
            failOnFirstCall(recorder.record("retried"));
        }

        @Async
        @Daily(value = "asyncRetried", minimumHold = "1h")
        @Retryable(delay = 1)
        public void asyncRetried() {
            failOnFirstCall(recorder.record("asyncRetried"));
        }

        @Daily("retriedOperation")
        @AtomicOperation(name = "retriedOperation", retries = 2, retryBackoff = "1ms")
        public void retriedOperation() {
            failOnFirstCall(recorder.record("retriedOperation"));
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "transactional")
        @Transactional
        public void transactional() {
            int run = recorder.record("transactional");
            jdbc.update("insert into booked_by_job values (?)", run);
            failOnFirstCall(run);
        }

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "switched")
        public void switched() {
            recorder.record("switched");
        }

        @Async
        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "switchedAsync")
        public void switchedAsync() {
            recorder.record("switchedAsync");
        }
    }

    static class Publishers extends RecordingBean {

        private Mono<Integer> record(String job) {
            return Mono.deferContextual(
                    context -> Mono.just(recorder.record(job, context.getOrDefault(JobTick.class, null))));
        }

        private Mono<Boolean> failOnRelease(String job) {
            return record(job)
                    .then(Mono.fromFuture(runs.whenReleased(job)))
                    .then(Mono.error(new IllegalStateException()));
        }

        @Daily("mono")
        public Mono<Boolean> mono() {
            return failOnRelease("mono");
        }

        @Daily("flux")
        public Flux<Boolean> flux() {
            return Flux.just(true, false).concatWith(failOnRelease("flux"));
        }

        @Daily("decoratedMono")
        public Mono<Boolean> decoratedMono() {
            return failOnRelease("decoratedMono");
        }

        @Daily("deferredMono")
        public Mono<Boolean> deferredMono() {
            return failOnRelease("deferredMono");
        }

        @Daily("monoOperation")
        @AtomicOperation("monoOperation")
        public Mono<Boolean> monoOperation() {
            return failOnRelease("monoOperation");
        }

        @Daily(value = "retriedMono", minimumHold = "1h")
        @Retryable(delay = 1)
        public Mono<Integer> retriedMono() {
            return record("retriedMono").doOnNext(JobAdviceTests::failOnFirstCall);
        }

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "monoAtARate")
        public Mono<Integer> monoAtARate() {
            return record("monoAtARate").publishOn(Schedulers.parallel());
        }

        @Scheduled(fixedDelay = 100)
        @SchedulerLock(name = "fluxWithADelay")
        public Flux<Integer> fluxWithADelay() {
            return record("fluxWithADelay").flux().publishOn(Schedulers.parallel());
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "subscribed")
        public Mono<Integer> subscribed() {
            return record("subscribed");
        }
    }

    private static void failOnFirstCall(int call) {
        if (call == 1) {
            throw new IllegalStateException("The first call fails.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"async", "operation", "mono", "flux", "decoratedMono", "deferredMono", "monoOperation"})
    void runIsRecordedWithItsTickWhenAsyncWorkCompletes(String job) {
        JobTick tick = runs.awaitRuns(job, 1).get(0).tick();
        runs.awaitMoreRuns("monoAtARate", 1);
        JobRun running = instance.status(job).running();
        runs.release(job);

        assertThat(running).isNotNull();
        assertThat(instance.awaitHistory(job, 1))
                .extracting(JobRun::tick, JobRun::outcome, JobRun::failure)
                .containsExactly(tuple(tick, JobRun.Outcome.FAILED, IllegalStateException.class.getName()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retried", "asyncRetried", "retriedOperation", "retriedMono"})
    void retryAttemptsCountAsOneRun(String job) {
        List<RecordedRuns.Run> attempts = runs.awaitRuns(job, 2);
        List<JobRun> history = instance.awaitHistory(job, 1);
        assertThat(history).extracting(JobRun::outcome).containsExactly(JobRun.Outcome.SUCCEEDED);
        assertThat(attempts)
                .extracting(RecordedRuns.Run::tick)
                .containsOnly(history.get(0).tick());
    }

    @Test
    void runIsRecordedDespiteTransactionRollback() {
        JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
        jdbc.execute("create table booked_by_job (run int)");
        assertThat(instance.runNow("transactional").outcome()).isEqualTo(JobRun.Outcome.FAILED);
        assertThat(instance.runNow("transactional").outcome()).isEqualTo(JobRun.Outcome.SUCCEEDED);
        assertThat(jdbc.queryForList("select run from booked_by_job", Integer.class))
                .containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"switched", "switchedAsync"})
    void jobContinuesAfterOuterAdviceSkippedIt(String job) {
        List<JobRun> history = instance.awaitHistory(job, 2);
        assertThat(runs.tickTimes(job))
                .containsAll(history.stream().map(run -> run.tick().time()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"monoAtARate", "fluxWithADelay"})
    void publisherIsResubscribedForEachTick(String job) {
        assertThat(instance.awaitHistory(job, 3)).extracting(JobRun::outcome).containsOnly(JobRun.Outcome.SUCCEEDED);
        assertThat(runs.tickTimes(job)).doesNotHaveDuplicates();
    }

    @Test
    void directSubscriptionIsNotRecordedAsJobRun() {
        JobRun run = instance.runNow("subscribed");
        assertThat(instance.bean(Publishers.class).subscribed().block(Duration.ofMinutes(1)))
                .isEqualTo(2);
        assertThat(runs.runsOf("subscribed")).extracting(RecordedRuns.Run::tick).containsExactly(run.tick(), null);
        assertThat(instance.history("subscribed")).containsExactly(run);
    }
}
