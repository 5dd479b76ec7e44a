package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.EndedLease;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.internal.startup.CoordinationFailureAnalyzer;
import io.coordination.spring.internal.link.NodeName;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class CoordinationAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private final ApplicationContextRunner withoutStore = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    TaskExecutionAutoConfiguration.class,
                    TaskSchedulingAutoConfiguration.class));
    private final ApplicationContextRunner contextRunner = withoutStore.withPropertyValues("coordination.store=local");

    @Test
    void localStoreNeedsNoOtherSetting() {
        withoutStore.withPropertyValues("coordination.store=local").run(context -> {
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            try (Lease lease = locks.acquire(SEAT)) {
                assertThat(lease.token().value()).isPositive();
            }
        });
    }

    @Test
    void leaseHolderUsesTheConfiguredNodeId() {
        contextRunner.withPropertyValues("coordination.node-id=box-a").run(context -> {
            try (Lease lease = context.getBean(DistributedLockManager.class).acquire(SEAT)) {
                assertThat(lease.holder().process().nodeId()).isEqualTo("box-a");
            }
            assertThat(context.getBean(CoordinationNode.class))
                    .isEqualTo(new CoordinationNode("box-a", "local", "this JVM"));
        });
    }

    @Test
    void callbacksUseApplicationDecoratorAndClassLoader() {
        ThreadLocal<String> request = new ThreadLocal<>();
        TaskDecorator decorator = task -> {
            String captured = request.get();
            return () -> {
                request.set(captured);
                task.run();
            };
        };
        contextRunner.withBean(TaskDecorator.class, () -> decorator).run(context -> {
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            Lease first = locks.acquire(SEAT);
            request.set("request-1");
            CompletableFuture<String> second = locks.acquireAsync(SEAT, locks.optionsFor(SEAT))
                    .thenApply(lease -> {
                        // The context does not close while a lease is held
                        lease.close();
                        return request.get() + " with " + Thread.currentThread().getContextClassLoader();
                    });
            request.remove();
            Thread otherThread = new Thread(first::close);
            otherThread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
            otherThread.start();

            assertThat(second.get()).isEqualTo("request-1 with " + getClass().getClassLoader());
        });
    }

    @Test
    void namedLockInheritsUnsetOptions() {
        contextRunner
                .withPropertyValues(
                        "coordination.locks.lease=45s",
                        "coordination.locks.maximum-hold=1m",
                        "coordination.locks.names.seat.lease=5s",
                        "coordination.locks.names.seat.on-lost=interrupt",
                        "coordination.locks.names.[Order.ship].renew=false")
                .run(context -> {
                    DistributedLockManager locks = context.getBean(DistributedLockManager.class);
                    LockOptions globalOptions = locks.optionsFor(Resource.named("other"));
                    assertThat(globalOptions)
                            .isEqualTo(LockOptions.defaults()
                                    .withFenced(true)
                                    .withLease(Duration.ofSeconds(45))
                                    .withMaximumHold(Duration.ofMinutes(1)));
                    assertThat(locks.optionsFor(SEAT))
                            .isEqualTo(globalOptions
                                    .withLease(Duration.ofSeconds(5))
                                    .withOnLost(OnLost.INTERRUPT));
                    assertThat(locks.optionsFor(Resource.named("Order.ship")))
                            .isEqualTo(globalOptions.withRenew(false));
                });
    }

    @Test
    void namedLockCanOverrideEveryOption() {
        contextRunner
                .withPropertyValues(
                        "coordination.locks.names.seat.lease=1s",
                        "coordination.locks.names.seat.wait-at-most=0s",
                        "coordination.locks.names.seat.retry-interval=3ms",
                        "coordination.locks.names.seat.max-retries=4",
                        "coordination.locks.names.seat.maximum-hold=5s",
                        "coordination.locks.names.seat.on-lost=interrupt",
                        "coordination.locks.names.seat.renew=false",
                        "coordination.locks.names.seat.minimum-hold=2s",
                        "coordination.locks.names.seat.fenced=false")
                .run(context -> assertThat(
                                context.getBean(DistributedLockManager.class).optionsFor(SEAT))
                        .isEqualTo(new LockOptions(
                                Duration.ofSeconds(1),
                                Duration.ZERO,
                                Duration.ofMillis(3),
                                4,
                                Duration.ofSeconds(5),
                                OnLost.INTERRUPT,
                                false,
                                Duration.ofSeconds(2),
                                1,
                                false)));
    }

    @Test
    void dottedNameWithoutBracketsIsRejected() {
        contextRunner
                .withPropertyValues("coordination.locks.names.order.ship.lease=5s")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("coordination.locks.names.order.ship.lease")
                        .hasMessageContaining("\"[order.ship]\".lease"));
    }

    @Test
    void lostLeasePublishesAnApplicationEvent() {
        CompletableFuture<LeaseLoss> event = new CompletableFuture<>();
        contextRunner
                .withInitializer(application -> application.addApplicationListener(
                        ApplicationListener.forPayload((LeaseLoss loss) -> event.complete(loss))))
                .run(context -> {
                    DistributedLockManager locks = context.getBean(DistributedLockManager.class);
                    Lease lease = locks.acquire(SEAT, LockOptions.defaults().withMaximumHold(Duration.ofMillis(20)));
                    assertThat(event.get(30, TimeUnit.SECONDS).token()).isEqualTo(lease.token());
                });
    }

    @Test
    void nodeIdDefaultsToTheMachineName() {
        contextRunner.run(
                context -> assertThat(context.getBean(CoordinationNode.class).id())
                        .isEqualTo(NodeName.localHostName(System.getenv())));
    }

    @Test
    void optionsAndLimitsComeFromTheProperties() {
        contextRunner
                .withPropertyValues("coordination.locks.lease=7s", "coordination.locks.maximum-resources=1")
                .run(context -> {
                    DistributedLockManager locks = context.getBean(DistributedLockManager.class);
                    assertThat(locks.optionsFor(SEAT))
                            .isEqualTo(LockOptions.defaults().withFenced(true).withLease(Duration.ofSeconds(7)));
                    Lease held = locks.acquire(SEAT);
                    assertThatThrownBy(() -> locks.acquire(Resource.named("other")))
                            .isInstanceOfSatisfying(
                                    LockNotAcquiredException.class,
                                    e -> assertThat(e.reason()).isEqualTo(LockNotAcquiredException.Reason.FULL));
                    held.close();
                });
    }

    @Test
    void waitingLimitComesFromTheProperties() {
        contextRunner.withPropertyValues("coordination.locks.maximum-waiting=1").run(context -> {
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            Lease held = locks.acquire(SEAT);
            CompletableFuture<Lease> first = locks.acquireAsync(SEAT, LockOptions.defaults());
            assertThatThrownBy(() -> locks.acquire(SEAT))
                    .isInstanceOfSatisfying(
                            LockNotAcquiredException.class,
                            e -> assertThat(e.reason()).isEqualTo(LockNotAcquiredException.Reason.FULL));
            first.cancel(false);
            held.close();
        });
    }

    @Test
    void customManagerReplacesTheDefault() {
        contextRunner.withUserConfiguration(CustomManagerConfiguration.class).run(context -> {
            assertThat(context).hasSingleBean(DistributedLockManager.class).doesNotHaveBean(LeaseStore.class);
            assertThat(context.getBean(DistributedLockManager.class)).isSameAs(context.getBean("customManager"));
            assertThat(context.getBean(CoordinationNode.class).store()).isEqualTo("custom");
        });
    }

    @Test
    void customStoreIsUsed() {
        withoutStore.withUserConfiguration(CustomStoreConfiguration.class).run(context -> {
            RecordingStore store = context.getBean(RecordingStore.class);
            context.getBean(DistributedLockManager.class).acquire(SEAT).close();
            assertThat(store.requested).containsExactly(SEAT);
            assertThat(context.getBean(CoordinationNode.class).store()).isEqualTo("RecordingStore");
        });
    }

    @Test
    void customWakeUpsAreSubscribed() {
        contextRunner
                .withUserConfiguration(CustomStoreConfiguration.class, CustomWakeUpsConfiguration.class)
                .run(context -> assertThat(context.getBean(RecordingWakeUps.class).subscribed)
                        .isTrue());
    }

    @Test
    void everyObserverBeanIsNotified() {
        contextRunner.withUserConfiguration(TwoObservers.class).run(context -> {
            context.getBean(DistributedLockManager.class).acquire(SEAT).close();
            assertThat(context.getBean("first", EndedLeaseRecorder.class).endedLeases)
                    .hasSize(1);
            assertThat(context.getBean("second", EndedLeaseRecorder.class).endedLeases)
                    .hasSize(1);
        });
    }

    @Test
    void twoStoresFailWithAnExplanation() {
        withoutStore.withUserConfiguration(TwoStores.class).run(context -> {
            assertThat(context).hasFailed();
            assertThat(new CoordinationFailureAnalyzer().analyze(context.getStartupFailure()))
                    .satisfies(analysis -> {
                        assertThat(analysis.getDescription()).contains("one lease store", "- one", "- two");
                        assertThat(analysis.getAction()).contains("@Primary");
                    });
        });
    }

    @Test
    void twoStoresFailStartupWithLazyInitialization(CapturedOutput output) {
        SpringApplication application = new SpringApplication(CoordinationAutoConfiguration.class, TwoStores.class);
        application.setWebApplicationType(WebApplicationType.NONE);

        assertThatThrownBy(() -> application.run("--spring.main.lazy-initialization=true"))
                .isInstanceOf(Exception.class);

        assertThat(output).contains("APPLICATION FAILED TO START", "one lease store");
    }

    @Test
    void primaryStoreIsUsed() {
        withoutStore.withUserConfiguration(OnePrimaryOfTwoStores.class).run(context -> {
            context.getBean(DistributedLockManager.class).acquire(SEAT).close();
            assertThat(context.getBean("one", RecordingStore.class).requested).isEmpty();
            assertThat(context.getBean("two", RecordingStore.class).requested).containsExactly(SEAT);
        });
    }

    @Test
    void explicitLocalStoreLogsNoWarning(CapturedOutput output) {
        withoutStore
                .withPropertyValues("coordination.store=local")
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output).doesNotContain("limited to this JVM");
    }

    @Test
    void customStoreLogsNoWarning(CapturedOutput output) {
        withoutStore
                .withUserConfiguration(CustomStoreConfiguration.class)
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output).doesNotContain("limited to this JVM");
    }

    @Test
    void bootExecutorAndSchedulerAreRetained() {
        contextRunner.withUserConfiguration(Scheduling.class).run(context -> {
            assertThat(context.getBeanNamesForType(Executor.class))
                    .containsExactlyInAnyOrder("applicationTaskExecutor", "taskScheduler");
            assertThat(context.getBeanNamesForType(TaskScheduler.class)).containsExactly("taskScheduler");
        });
    }

    @Test
    void callbacksUseVirtualThreadsWhenEnabled() {
        contextRunner
                .withPropertyValues(
                        "spring.threads.virtual.enabled=true",
                        "coordination.locks.lease=50ms",
                        "coordination.locks.renew=false")
                .run(context -> {
                    CompletableFuture<Thread> callback = new CompletableFuture<>();
                    try (Lease lease =
                            context.getBean(DistributedLockManager.class).acquire(SEAT)) {
                        lease.onLost(loss -> callback.complete(Thread.currentThread()));
                        assertThat(callback.join().toString()).startsWith("VirtualThread");
                    }
                });
    }

    @Test
    void leasesSurviveAContextRestart() {
        contextRunner.run(context -> {
            ConfigurableApplicationContext sourceContext = context.getSourceApplicationContext();
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            try (Lease lease = locks.acquire(SEAT)) {
                sourceContext.stop();
                sourceContext.start();
                assertThat(lease.state()).isEqualTo(LeaseState.HELD);
            }
            locks.acquire(SEAT).close();
        });
    }

    @Test
    void managerRejectsRequestsAfterContextIsClosed() {
        AtomicReference<DistributedLockManager> closedManager = new AtomicReference<>();
        contextRunner.run(context -> closedManager.set(context.getBean(DistributedLockManager.class)));

        assertThatThrownBy(() -> closedManager.get().acquire(SEAT))
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        e -> assertThat(e.reason()).isEqualTo(LockNotAcquiredException.Reason.SHUT_DOWN));
    }

    @Test
    void noThreadOutlivesTheContextDespiteAHeldLease() {
        // Previously closed contexts may still start threads. The threads of this context are identified by the group
        // that they inherit.
        ThreadGroup group = new ThreadGroup("application");
        Runnable application = () -> contextRunner
                .withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class))
                .withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=20ms", "coordination.locks.lease=1s")
                .run(context -> {
                    context.getBean(DistributedLockManager.class).acquire(SEAT);
                    assertThat(coordinationThreads(group)).isNotEmpty();
                });

        CompletableFuture.runAsync(application, task -> new Thread(group, task).start())
                .join();

        // While the cached context of another test is open, a thread ends only after 10 idle seconds
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(coordinationThreads(group)).isEmpty());
    }

    /**
     * Returns the starter's threads in the given group. Shutdown threads are started by a JDK timer and belong to
     * another group, so they are matched by name.
     */
    private static List<Thread> coordinationThreads(ThreadGroup group) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("coordination"))
                .filter(thread -> group.equals(thread.getThreadGroup())
                        || thread.getName().equals("coordination-shutdown"))
                .toList();
    }

    static final class RecordingStore implements LeaseStore {

        final List<Resource> requested = new CopyOnWriteArrayList<>();
        private final LocalLeaseStore local;

        RecordingStore(TimeSource time) {
            local = new LocalLeaseStore(time);
        }

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            requested.add(request.resource());
            local.acquire(request, reply);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            local.renew(request, reply);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            local.release(resource, ticket, reply);
        }
    }

    static final class RecordingWakeUps implements WakeUps {

        volatile boolean subscribed;

        @Override
        public Subscription subscribe(Consumer<? super Resource> listener) {
            subscribed = true;
            return () -> {};
        }
    }

    static final class EndedLeaseRecorder implements LockObserver {

        final List<EndedLease> endedLeases = new CopyOnWriteArrayList<>();

        @Override
        public void ended(EndedLease ended) {
            endedLeases.add(ended);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomManagerConfiguration {

        @Bean
        DistributedLockManager customManager() {
            return new LockManagerBuilder().build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomStoreConfiguration {

        @Bean
        RecordingStore customStore(TimeSource time) {
            return new RecordingStore(time);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class CustomWakeUpsConfiguration {

        @Bean
        RecordingWakeUps customWakeUps() {
            return new RecordingWakeUps();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoObservers {

        @Bean
        EndedLeaseRecorder first() {
            return new EndedLeaseRecorder();
        }

        @Bean
        EndedLeaseRecorder second() {
            return new EndedLeaseRecorder();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoStores {

        @Bean
        RecordingStore one() {
            return new RecordingStore(new SystemTimeSource());
        }

        @Bean
        RecordingStore two() {
            return new RecordingStore(new SystemTimeSource());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OnePrimaryOfTwoStores {

        @Bean
        RecordingStore one(TimeSource time) {
            return new RecordingStore(time);
        }

        @Bean
        @Primary
        RecordingStore two(TimeSource time) {
            return new RecordingStore(time);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}
}
