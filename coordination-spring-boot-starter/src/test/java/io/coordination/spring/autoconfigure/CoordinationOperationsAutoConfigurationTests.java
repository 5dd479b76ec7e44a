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
class CoordinationOperationsAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private final ApplicationContextRunner context = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    TaskExecutionAutoConfiguration.class,
                    TaskSchedulingAutoConfiguration.class));

    @Test
    void operationsWorkWithoutConfiguration() {
        context.run(started -> {
            String result =
                    started.getBean(AtomicOperationExecutor.class).execute(Operation.of("ship", running -> "shipped"));
            assertThat(result).isEqualTo("shipped");
        });
    }

    @Test
    void unusedExecutorStartsNoThreads() {
        // Previously closed contexts may still start threads. The threads of this context are identified by the group
        // that they inherit.
        ThreadGroup group = new ThreadGroup("application");
        Runnable application = () -> context.run(started -> {
            assertThat(started).hasSingleBean(AtomicOperationExecutor.class);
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
        context.withPropertyValues(
                        "coordination.operations.queue-capacity=1",
                        "coordination.operations.reserved-for-critical=0",
                        "coordination.operations.priority=low",
                        "coordination.operations.timeout=7s")
                .run(started -> {
                    AtomicOperationExecutor operations = started.getBean(AtomicOperationExecutor.class);
                    assertThat(operations.defaultOptions().priority()).isEqualTo(Priority.LOW);
                    assertThat(operations.defaultOptions().timeout()).isEqualTo(Duration.ofSeconds(7));
                    assertThat(operations.counts().remaining()).isEqualTo(1);
                });
    }

    @Test
    void customExecutorReplacesTheDefault() {
        context.withUserConfiguration(CustomExecutorConfiguration.class).run(started -> {
            assertThat(started).hasSingleBean(AtomicOperationExecutor.class).hasSingleBean(OperationsView.class);
            assertThat(started.getBean(AtomicOperationExecutor.class)).isSameAs(started.getBean("customExecutor"));
        });
    }

    @Test
    void allExecutorBeansShutDownWithTheContext() {
        List<AtomicOperationExecutor> executors = new CopyOnWriteArrayList<>();
        context.withUserConfiguration(TwoExecutors.class).run(started -> {
            assertThat(started).doesNotHaveBean(OperationsView.class);
            executors.addAll(
                    started.getBeansOfType(AtomicOperationExecutor.class).values());
        });

        assertThat(executors)
                .hasSize(2)
                .allSatisfy(executor -> assertThatThrownBy(
                                () -> executor.submit(Operation.of("ship", running -> "shipped")))
                        .isInstanceOf(OperationRejectedException.class));
    }

    @Test
    void lockedOperationUsesTheApplicationLockManager() {
        context.run(started -> {
            DistributedLockManager locks = started.getBean(DistributedLockManager.class);
            Operation<String> ship = Operation.of("ship", running -> {
                        Lease lease = running.lease().orElseThrow();
                        return locks.locks().get(0).resource().name() + " "
                                + lease.resource().key();
                    })
                    .withLock(SEAT, LockOptions.defaults());

            String result = started.getBean(AtomicOperationExecutor.class).execute(ship);
            assertThat(result).isEqualTo("seat 12");
        });
    }

    @Test
    void everyObserverBeanIsNotified() {
        context.withUserConfiguration(CustomObserverConfiguration.class).run(started -> {
            started.getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("ship", running -> "shipped"))
                    .settled()
                    .join();
            await().untilAsserted(() -> assertThat(started.getBean(SettledOperationRecorder.class).names)
                    .containsExactly("ship"));
        });
    }

    @Test
    void customSurroundingsRunInsideTheBuiltInOnes() {
        context.withUserConfiguration(CustomSurroundingsConfiguration.class).run(started -> {
            started.getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("ship", running -> "shipped"))
                    .settled()
                    .join();
            assertThat(started.getBean(LogKeyRecorder.class).names).containsExactly("ship");
        });
    }

    @Test
    void operationHasItsOwnObservationAndLogKeys() {
        ObservationRegistry observations = ObservationRegistry.create();
        observations.observationConfig().observationHandler(observationContext -> true);
        context.withBean(ObservationRegistry.class, () -> observations).run(started -> {
            AtomicOperationExecutor operations = started.getBean(AtomicOperationExecutor.class);
            Observation current = operations
                    .submit(Operation.of("ship", running -> {
                        assertThat(MDC.get(LogKeys.ID)).isEqualTo(running.id());
                        return observations.getCurrentObservation();
                    }))
                    .result()
                    .join();
            assertThat(current).isNotNull();
            assertThat(current.getContext().getName()).isEqualTo("coordination.operation");
            assertThat(started)
                    .hasSingleBean(ObservedOperations.class)
                    .hasSingleBean(PropagatedContext.class)
                    .hasSingleBean(LogKeys.class);
        });
    }

    @Test
    void observationRegistryCanDependOnTheExecutor() {
        context.withUserConfiguration(ExecutorDependentObservations.class).run(started -> {
            assertThat(started).hasNotFailed();
            started.getBean(AtomicOperationExecutor.class).execute(Operation.of("ship", running -> "shipped"));
        });
    }

    @Test
    void failedRollbackPublishesAnApplicationEvent() {
        CompletableFuture<RollbackFailed> event = new CompletableFuture<>();
        context.withInitializer(application -> application.addApplicationListener(
                        ApplicationListener.forPayload((RollbackFailed failed) -> event.complete(failed))))
                .run(started -> {
                    Operation<String> failing = Operation.<String>of("ship", running -> {
                                throw new IllegalStateException("no truck");
                            })
                            .withOptions(options -> options.withRollbackAttempts(1))
                            .withRollback(rollback -> {
                                throw new IllegalStateException("rollback failed");
                            });
                    assertThatThrownBy(() -> started.getBean(AtomicOperationExecutor.class)
                                    .execute(failing))
                            .hasMessage("no truck");
                    assertThat(event.get(30, TimeUnit.SECONDS).rollback().failure())
                            .hasMessageContaining("rollback failed");
                });
    }

    @Test
    void stallPublishesAnApplicationEvent() {
        CompletableFuture<OperationsStalled> event = new CompletableFuture<>();
        CountDownLatch release = new CountDownLatch(1);
        context.withPropertyValues("coordination.operations.stall-threshold=50ms")
                .withInitializer(application -> application.addApplicationListener(
                        ApplicationListener.forPayload((OperationsStalled stalled) -> event.complete(stalled))))
                .run(started -> {
                    AtomicOperationExecutor operations = started.getBean(AtomicOperationExecutor.class);
                    operations.submit(Operation.of("stuck", running -> release.await(30, TimeUnit.SECONDS)));
                    operations.submit(Operation.of("ship", running -> "shipped"));
                    assertThat(event.get(30, TimeUnit.SECONDS).running())
                            .singleElement()
                            .satisfies(status -> assertThat(status.name()).isEqualTo("stuck"));
                    release.countDown();
                });
    }

    @Test
    void failingListenerIsLogged(CapturedOutput output) {
        CompletableFuture<Object> notified = new CompletableFuture<>();
        context.withInitializer(application ->
                        application.addApplicationListener(ApplicationListener.forPayload((RollbackFailed failed) -> {
                            notified.complete(failed);
                            throw new IllegalStateException("listener");
                        })))
                .run(started -> {
                    started.getBean(ApplicationEvents.class)
                            .rolledBack(new RollbackReport(
                                    "1", "ship", 1, Duration.ZERO, false, new IllegalStateException()));
                    notified.join();
                    await().untilAsserted(
                                    () -> assertThat(output).contains("A listener failed to handle RollbackFailed"));
                });
    }

    @Test
    void bootExecutorAndSchedulerAreRetained() {
        context.withUserConfiguration(Scheduling.class)
                .run(started -> assertThat(started.getBeanNamesForType(Executor.class))
                        .containsExactlyInAnyOrder("applicationTaskExecutor", "taskScheduler"));
    }

    @Test
    void bodiesUseVirtualThreadsWhenEnabled() {
        context.withPropertyValues("spring.threads.virtual.enabled=true").run(started -> {
            Thread thread = started.getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("ship", running -> Thread.currentThread()))
                    .result()
                    .join();
            assertThat(thread.toString()).startsWith(Runtime.version().feature() >= 21 ? "VirtualThread" : "Thread");
            assertThat(thread.getName()).startsWith("coordination-operations-");
        });
    }

    @Test
    void operationsSurviveAContextRestart() {
        context.run(started -> {
            ConfigurableApplicationContext running = started.getSourceApplicationContext();
            AtomicOperationExecutor operations = started.getBean(AtomicOperationExecutor.class);
            CountDownLatch release = new CountDownLatch(1);
            OperationHandle<Boolean> print =
                    operations.submit(Operation.of("print", operationContext -> release.await(30, TimeUnit.SECONDS)));
            OperationHandle<String> queued = operations.submit(Operation.of("mail", operationContext -> "mailed"));
            running.stop();
            running.start();
            release.countDown();
            assertThat(print.result().join()).isTrue();
            assertThat(queued.result().join()).isEqualTo("mailed");
            operations.execute(Operation.of("ship", operationContext -> "shipped"));
        });
    }

    @Test
    void shutdownTimeoutLongerThanThePhaseLogsAWarning(CapturedOutput output) {
        context.withPropertyValues(
                        "coordination.operations.shutdown.timeout=11s",
                        "spring.lifecycle.timeout-per-shutdown-phase=10s")
                .run(started -> assertThat(output)
                        .contains("WARN")
                        .contains("Operations may keep running for PT11S")
                        .contains("spring.lifecycle.timeout-per-shutdown-phase"));
    }

    @Test
    void defaultTimeoutsLogNoWarning(CapturedOutput output) {
        context.run(started -> assertThat(output).doesNotContain("WARN"));
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomExecutorConfiguration {

        @Bean
        AtomicOperationExecutor customExecutor() {
            return AtomicOperationExecutor.create();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoExecutors {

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
        SettledOperationRecorder ended() {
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
    static class CustomSurroundingsConfiguration {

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
    static class ExecutorDependentObservations {

        @Bean
        ObservationRegistry observations(AtomicOperationExecutor operations) {
            assertThat(operations).isNotNull();
            return ObservationRegistry.create();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}
}
