package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationSurroundings;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.event.OperationsStalled;
import io.coordination.spring.event.RollbackFailed;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.metrics.ObservedOperations;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.spring.surroundings.PropagatedContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class CoordinationOperationsAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    TaskExecutionAutoConfiguration.class,
                    TaskSchedulingAutoConfiguration.class));

    @Test
    void operationsWorkWithoutConfiguration() {
        contextRunner.run(applicationContext -> {
            String result = applicationContext
                    .getBean(AtomicOperationExecutor.class)
                    .execute(Operation.of("ship", ctx -> "shipped"));
            assertThat(result).isEqualTo("shipped");
        });
    }

    @Test
    void unusedExecutorStartsNoThreads() {
        // Previously closed contexts may still start threads. The threads of this context are identified by the group
        // that they inherit.
        ThreadGroup group = new ThreadGroup("application");
        Runnable application = () -> contextRunner.run(applicationContext -> {
            assertThat(applicationContext).hasSingleBean(AtomicOperationExecutor.class);
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> group.equals(thread.getThreadGroup()))
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.startsWith("coordination"));
        });

        CompletableFuture.runAsync(application, task -> new Thread(group, task).start())
                .join();
    }

    @Test
    void optionsAndLimitsComeFromTheProperties() {
        contextRunner
                .withPropertyValues(
                        "coordination.operations.queue-capacity=1",
                        "coordination.operations.reserved-for-critical=0",
                        "coordination.operations.priority=low",
                        "coordination.operations.timeout=7s")
                .run(applicationContext -> {
                    AtomicOperationExecutor operations = applicationContext.getBean(AtomicOperationExecutor.class);
                    assertThat(operations.defaultOptions().priority()).isEqualTo(Priority.LOW);
                    assertThat(operations.defaultOptions().timeout()).isEqualTo(Duration.ofSeconds(7));
                    assertThat(operations.counts().remaining()).isEqualTo(1);
                });
    }

    @Test
    void customExecutorReplacesTheDefault() {
        contextRunner.withUserConfiguration(CustomExecutorConfiguration.class).run(applicationContext -> {
            assertThat(applicationContext)
                    .hasSingleBean(AtomicOperationExecutor.class)
                    .hasSingleBean(OperationsView.class);
            assertThat(applicationContext.getBean(AtomicOperationExecutor.class))
                    .isSameAs(applicationContext.getBean("customExecutor"));
        });
    }

    @Test
    void allExecutorBeansShutDownWithTheContext() {
        List<AtomicOperationExecutor> executors = new CopyOnWriteArrayList<>();
        contextRunner.withUserConfiguration(TwoExecutorsConfiguration.class).run(applicationContext -> {
            assertThat(applicationContext).doesNotHaveBean(OperationsView.class);
            executors.addAll(applicationContext
                    .getBeansOfType(AtomicOperationExecutor.class)
                    .values());
        });

        assertThat(executors)
                .hasSize(2)
                .allSatisfy(executor -> assertThatThrownBy(
                                () -> executor.submit(Operation.of("ship", ctx -> "shipped")))
                        .isInstanceOf(OperationRejectedException.class));
    }

    @Test
    void lockedOperationUsesTheApplicationLockManager() {
        contextRunner.run(applicationContext -> {
            DistributedLockManager locks = applicationContext.getBean(DistributedLockManager.class);
            Operation<String> ship = Operation.of("ship", ctx -> {
                        Lease lease = ctx.lease().orElseThrow();
                        return locks.locks().get(0).resource().name() + " "
                                + lease.resource().key();
                    })
                    .withLock(SEAT, LockOptions.defaults());

            String result =
                    applicationContext.getBean(AtomicOperationExecutor.class).execute(ship);
            assertThat(result).isEqualTo("seat 12");
        });
    }

    @Test
    void everyObserverBeanIsNotified() {
        contextRunner.withUserConfiguration(CustomObserverConfiguration.class).run(applicationContext -> {
            applicationContext
                    .getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("ship", ctx -> "shipped"))
                    .settled()
                    .join();
            await().untilAsserted(() -> assertThat(applicationContext.getBean(SettledOperationRecorder.class).names)
                    .containsExactly("ship"));
        });
    }

    @Test
    void customContextPropagatorRunsInsideBuiltInOnes() {
        contextRunner
                .withUserConfiguration(CustomContextPropagatorConfiguration.class)
                .run(applicationContext -> {
                    applicationContext
                            .getBean(AtomicOperationExecutor.class)
                            .submit(Operation.of("ship", ctx -> "shipped"))
                            .settled()
                            .join();
                    assertThat(applicationContext.getBean(LogKeyRecorder.class).names)
                            .containsExactly("ship");
                });
    }

    @Test
    void operationHasItsOwnObservationAndLogKeys() {
        ObservationRegistry observations = ObservationRegistry.create();
        observations.observationConfig().observationHandler(observationContext -> true);
        contextRunner.withBean(ObservationRegistry.class, () -> observations).run(applicationContext -> {
            AtomicOperationExecutor operations = applicationContext.getBean(AtomicOperationExecutor.class);
            Observation current = operations
                    .submit(Operation.of("ship", ctx -> {
                        assertThat(MDC.get(LogKeys.ID)).isEqualTo(ctx.id());
                        return observations.getCurrentObservation();
                    }))
                    .result()
                    .join();
            assertThat(current).isNotNull();
            assertThat(current.getContext().getName()).isEqualTo("coordination.operation");
            assertThat(applicationContext)
                    .hasSingleBean(ObservedOperations.class)
                    .hasSingleBean(PropagatedContext.class)
                    .hasSingleBean(LogKeys.class);
        });
    }

    @Test
    void observationRegistryCanDependOnTheExecutor() {
        contextRunner
                .withUserConfiguration(ExecutorDependentObservationConfiguration.class)
                .run(applicationContext -> {
                    assertThat(applicationContext).hasNotFailed();
                    applicationContext
                            .getBean(AtomicOperationExecutor.class)
                            .execute(Operation.of("ship", ctx -> "shipped"));
                });
    }

    @Test
    void failedRollbackPublishesAnApplicationEvent() {
        CompletableFuture<RollbackFailed> event = new CompletableFuture<>();
        contextRunner
                .withInitializer(application -> application.addApplicationListener(
                        ApplicationListener.forPayload((RollbackFailed failed) -> event.complete(failed))))
                .run(applicationContext -> {
                    Operation<String> failingOperation = Operation.<String>of("ship", ctx -> {
                                throw new IllegalStateException("no truck");
                            })
                            .withOptions(options -> options.withRollbackAttempts(1))
                            .withRollback(rollback -> {
                                throw new IllegalStateException("rollback failed");
                            });
                    assertThatThrownBy(() -> applicationContext
                                    .getBean(AtomicOperationExecutor.class)
                                    .execute(failingOperation))
                            .hasMessage("no truck");
                    assertThat(event.get(30, TimeUnit.SECONDS).rollback().failure())
                            .hasMessageContaining("rollback failed");
                });
    }

    @Test
    void stallPublishesAnApplicationEvent() {
        CompletableFuture<OperationsStalled> event = new CompletableFuture<>();
        CountDownLatch release = new CountDownLatch(1);
        contextRunner
                .withPropertyValues(
                        "coordination.operations.stall-threshold=50ms", "coordination.operations.concurrency=1")
                .withInitializer(application -> application.addApplicationListener(
                        ApplicationListener.forPayload((OperationsStalled stalled) -> event.complete(stalled))))
                .run(applicationContext -> {
                    AtomicOperationExecutor operations = applicationContext.getBean(AtomicOperationExecutor.class);
                    operations.submit(Operation.of("stuck", ctx -> release.await(30, TimeUnit.SECONDS)));
                    operations.submit(Operation.of("ship", ctx -> "shipped"));
                    assertThat(event.get(30, TimeUnit.SECONDS).running())
                            .singleElement()
                            .satisfies(status -> assertThat(status.name()).isEqualTo("stuck"));
                    release.countDown();
                });
    }

    @Test
    void failingListenerIsLogged(CapturedOutput output) {
        CompletableFuture<Object> notified = new CompletableFuture<>();
        contextRunner
                .withInitializer(application ->
                        application.addApplicationListener(ApplicationListener.forPayload((RollbackFailed failed) -> {
                            notified.complete(failed);
                            throw new IllegalStateException("listener");
                        })))
                .run(applicationContext -> {
                    applicationContext
                            .getBean(ApplicationEvents.class)
                            .rolledBack(new RollbackReport(
                                    "1",
                                    "ship",
                                    1,
                                    Duration.ZERO,
                                    false,
                                    new IllegalStateException(),
                                    null,
                                    false,
                                    null));
                    notified.join();
                    await().untilAsserted(
                                    () -> assertThat(output).contains("A listener failed to handle RollbackFailed"));
                });
    }

    @Test
    void bootExecutorAndSchedulerAreRetained() {
        contextRunner
                .withUserConfiguration(SchedulingConfiguration.class)
                .run(applicationContext -> assertThat(applicationContext.getBeanNamesForType(Executor.class))
                        .containsExactlyInAnyOrder("applicationTaskExecutor", "taskScheduler"));
    }

    @Test
    void bodiesUseVirtualThreadsWhenEnabled() {
        contextRunner.withPropertyValues("spring.threads.virtual.enabled=true").run(applicationContext -> {
            Thread thread = applicationContext
                    .getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("ship", ctx -> Thread.currentThread()))
                    .result()
                    .join();
            assertThat(thread.toString()).startsWith("VirtualThread");
            assertThat(thread.getName()).startsWith("coordination-operations-");
        });
    }

    @Test
    void operationsSurviveAContextRestart() {
        contextRunner.run(applicationContext -> {
            ConfigurableApplicationContext ctx = applicationContext.getSourceApplicationContext();
            AtomicOperationExecutor operations = applicationContext.getBean(AtomicOperationExecutor.class);
            CountDownLatch release = new CountDownLatch(1);
            OperationHandle<Boolean> printHandle =
                    operations.submit(Operation.of("print", operationContext -> release.await(30, TimeUnit.SECONDS)));
            OperationHandle<String> queuedHandle =
                    operations.submit(Operation.of("mail", operationContext -> "mailed"));
            ctx.stop();
            ctx.start();
            release.countDown();
            assertThat(printHandle.result().join()).isTrue();
            assertThat(queuedHandle.result().join()).isEqualTo("mailed");
            operations.execute(Operation.of("ship", operationContext -> "shipped"));
        });
    }

    @Test
    void shutdownTimeoutLongerThanPhaseTimeoutLogsWarning(CapturedOutput output) {
        contextRunner
                .withPropertyValues(
                        "coordination.operations.shutdown.timeout=11s",
                        "spring.lifecycle.timeout-per-shutdown-phase=10s")
                .run(applicationContext -> assertThat(output)
                        .contains("WARN")
                        .contains("Operations may keep running for 11 s")
                        .contains("spring.lifecycle.timeout-per-shutdown-phase"));
    }

    @Test
    void defaultTimeoutsLogNoWarning(CapturedOutput output) {
        contextRunner.run(applicationContext -> assertThat(output).doesNotContain("WARN"));
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomExecutorConfiguration {

        @Bean
        AtomicOperationExecutor customExecutor() {
            return AtomicOperationExecutor.create();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoExecutorsConfiguration {

        @Bean
        AtomicOperationExecutor first() {
            return new OperationExecutorBuilder().name("first").build();
        }

        @Bean
        AtomicOperationExecutor second() {
            return new OperationExecutorBuilder().name("second").build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomObserverConfiguration {

        @Bean
        SettledOperationRecorder settledOperationRecorder() {
            return new SettledOperationRecorder();
        }
    }

    static final class SettledOperationRecorder implements OperationObserver {

        final List<String> names = new CopyOnWriteArrayList<>();

        @Override
        public void settled(OperationReport report) {
            names.add(report.name());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomContextPropagatorConfiguration {

        @Bean
        LogKeyRecorder logKeyRecorder() {
            return new LogKeyRecorder();
        }
    }

    static final class LogKeyRecorder implements OperationSurroundings {

        final List<String> names = new CopyOnWriteArrayList<>();

        @Override
        public Surrounding of(String id, Operation<?> operation) {
            return () -> {
                names.add(MDC.get(LogKeys.NAME));
                return Scope.NONE;
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class ExecutorDependentObservationConfiguration {

        @Bean
        ObservationRegistry observations(AtomicOperationExecutor operations) {
            assertThat(operations).isNotNull();
            return ObservationRegistry.create();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class SchedulingConfiguration {}
}
