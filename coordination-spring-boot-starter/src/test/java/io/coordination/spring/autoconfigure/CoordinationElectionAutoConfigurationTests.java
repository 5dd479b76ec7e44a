package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.ElectionRow;
import io.coordination.spring.event.LeadershipGranted;
import io.coordination.spring.event.LeadershipRevoked;
import io.coordination.spring.internal.lifecycle.Phases;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;

@Tag("integration")
class CoordinationElectionAutoConfigurationTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues(
                    "coordination.store=local",
                    "coordination.node-id=box",
                    "management.endpoints.web.exposure.include=*",
                    "coordination.election.groups.expiry.priority=3")
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationElectionAutoConfiguration.class,
                    CoordinationEndpointAutoConfiguration.class,
                    CoordinationHealthAutoConfiguration.class,
                    CoordinationMetricsAutoConfiguration.class,
                    AnnotatedMethodsAutoConfiguration.class));

    private static InstanceCoordinator awaitLeader(AssertableApplicationContext context) {
        InstanceCoordinator coordinator = context.getBean(InstanceCoordinator.class);
        await().until(() -> coordinator.isLeader("expiry"));
        return coordinator;
    }

    @Test
    void singleInstanceBecomesLeaderAndReportsItsGroups() {
        contextRunner.run(context -> {
            InstanceCoordinator coordinator = awaitLeader(context);
            String term = coordinator.leadership("expiry").orElseThrow().term().toString();

            List<ElectionRow> rows = Objects.requireNonNull(context.getBean(CoordinationEndpoint.class)
                    .report(null, null)
                    .elections());
            assertThat(rows).singleElement().satisfies(row -> {
                assertThat(row.group()).isEqualTo("expiry");
                assertThat(row.phase()).isEqualTo("leader");
                assertThat(row.leader()).startsWith("box/");
                assertThat(row.term()).isEqualTo(term);
            });
            assertThat(Objects.requireNonNull(
                                    context.getBean(HealthIndicator.class).health())
                            .getDetails()
                            .get("leaders"))
                    .asString()
                    .contains("expiry=box/")
                    .contains(" with term " + term);
            MeterRegistry meterRegistry = context.getBean(MeterRegistry.class);
            assertThat(meterRegistry
                            .get("coordination.election.leader")
                            .tag("group", "expiry")
                            .gauge()
                            .value())
                    .isEqualTo(1);
            assertThat(meterRegistry
                            .get("coordination.election.without.leader")
                            .gauge()
                            .value())
                    .isZero();
            long tokenBase = Long.parseLong(term) / FencingToken.BLOCK;
            assertThat(meterRegistry.get("coordination.election.term").gauge().value())
                    .isEqualTo((double) tokenBase);
        });
    }

    @Test
    void groupCanPreferPriority() {
        contextRunner
                .withPropertyValues(
                        "spring.application.name=shop", "coordination.election.groups.expiry.prefer=priority")
                .run(context -> assertThat(
                                awaitLeader(context).status("expiry").settings().preference())
                        .isEqualTo(GroupSettings.Preference.PRIORITY));
    }

    @Test
    void electionStopsAfterOperationsAndBeforeMessages() {
        assertThat(new int[] {Phases.MESSAGES, Phases.ELECTION, Phases.OPERATIONS})
                .isSorted();
        contextRunner.run(context -> assertThat(context.getBean("coordinationElectionLifecycle", SmartLifecycle.class)
                        .getPhase())
                .isEqualTo(Phases.ELECTION));
    }

    @Test
    void pausedContextGivesUpLeadershipUntilRestarted() {
        contextRunner.run(context -> {
            InstanceCoordinator coordinator = awaitLeader(context);
            ConfigurableApplicationContext app = context.getSourceApplicationContext();
            app.pause();
            assertThat(coordinator.isLeader("expiry")).isFalse();
            assertThat(context.getBean(DistributedLockManager.class).locks()).isEmpty();
            app.restart();
            assertThat(awaitLeader(context)).isSameAs(coordinator);
        });
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, true", "false, true, true", "false, false, false"})
    void candidatesAndListenersKeepTheJvmAlive(boolean mayLead, boolean hasListener, boolean keepsRunning) {
        Set<Thread> threadsBefore = keepAliveThreads();
        contextRunner
                .withPropertyValues("coordination.election.groups.expiry.may-lead=" + mayLead)
                .withUserConfiguration(hasListener ? SeatListener.class : Object.class)
                .run(context -> {
                    assertThat(keepAliveThreads().size() > threadsBefore.size()).isEqualTo(keepsRunning);
                    context.getSourceApplicationContext().pause();
                    await().until(() -> keepAliveThreads().size() == threadsBefore.size());
                    context.getSourceApplicationContext().restart();
                    assertThat(keepAliveThreads().size() > threadsBefore.size()).isEqualTo(keepsRunning);
                });
        await().until(() -> keepAliveThreads().equals(threadsBefore));
    }

    /** Returns the starter's non-daemon threads. The JVM exits when only daemon threads remain. */
    private static Set<Thread> keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("coordination-") && !thread.isDaemon())
                .collect(Collectors.toSet());
    }

    static class SeatListener {

        @CausalListener("seats")
        public void on(String seat) {}
    }

    @Test
    void listenerBeansAreNotified() {
        CompletableFuture<String> elected = new CompletableFuture<>();
        contextRunner
                .withBean(LeadershipListener.class, () -> new LeadershipListener() {
                    @Override
                    public void elected(io.coordination.election.Leadership leadership) {
                        elected.complete(leadership.group());
                    }
                })
                .run(context -> await().untilAsserted(() -> assertThat(elected).isCompletedWithValue("expiry")));
    }

    @Test
    void hangingListenerDoesNotBlockOtherGroups() {
        CountDownLatch latch = new CountDownLatch(1);
        List<String> received = new CopyOnWriteArrayList<>();
        contextRunner
                .withPropertyValues("coordination.election.groups.reports.priority=0")
                .withInitializer(app -> app.addApplicationListener(event -> {
                    if (event instanceof PayloadApplicationEvent<?> payloadEvent) {
                        if (payloadEvent.getPayload() instanceof LeadershipGranted granted) {
                            received.add("granted " + granted.leadership().group());
                            if (granted.leadership().group().equals("expiry")) {
                                awaitLatch(latch);
                            }
                        } else if (payloadEvent.getPayload() instanceof LeadershipRevoked revoked) {
                            received.add("revoked " + revoked.leadership().group());
                        }
                    }
                }))
                .run(context -> {
                    InstanceCoordinator coordinator = awaitLeader(context);
                    await().until(() -> received.containsAll(List.of("granted expiry", "granted reports")));
                    coordinator.stepDown("reports");
                    await().until(() -> received.contains("revoked reports"));
                    latch.countDown();
                });
    }

    @Test
    void revocationAtShutdownDoesNotWaitForSlowListener() {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch revoked = new CountDownLatch(1);
        List<String> received = new CopyOnWriteArrayList<>();
        contextRunner
                .withPropertyValues("coordination.election.groups.expiry.stop-within=20s")
                .withInitializer(app -> {
                    app.addApplicationListener(ApplicationListener.forPayload(event -> {
                        if (event instanceof LeadershipGranted) {
                            entered.countDown();
                            awaitLatch(revoked);
                        }
                    }));
                    app.addApplicationListener(ApplicationListener.forPayload(event -> {
                        if (event instanceof LeadershipGranted) {
                            received.add("granted");
                        } else if (event instanceof LeadershipRevoked) {
                            received.add("revoked");
                            revoked.countDown();
                        }
                    }));
                })
                .run(context -> entered.await());

        assertThat(received).containsExactly("revoked", "granted", "revoked");
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError("Listeners must not be interrupted.", e);
        }
    }

    @Test
    void invalidLeaderMethodsFailStartup() {
        contextRunner
                .withBean(InvalidLeaderMethods.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("a group named \"\"")
                        .hasMessageContaining(
                                "@LeaderOnly: it returns CompletionStage and keeps running after it has returned")
                        .hasMessageContaining("a skipped call has no value for its return type, which is int")
                        .hasMessageContaining("a final method cannot be intercepted"));
    }

    @Test
    void scalarValueForAGroupIsRejected() {
        contextRunner
                .withPropertyValues("coordination.election.groups.other=high")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("such as coordination.election.groups.other.priority"));
    }

    @Test
    void invalidPropertiesAreReportedByName() {
        contextRunner
                .withPropertyValues(
                        "coordination.election.groups.expiry.priority=1001",
                        "coordination.election.groups.other.lease=1ms",
                        "coordination.election.groups.other.window=2m")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("priority must be from -1000 to 1000")
                        .hasMessageContaining("lease must be from 500 ms")
                        .hasMessageContaining("window must be from 10 ms"));
    }

    static class InvalidLeaderMethods {

        @LeaderOnly
        public void misspelledGroup() {}

        @LeaderOnly("expiry")
        @WithLock("seat")
        public CompletionStage<Void> returnsStage() {
            return CompletableFuture.completedFuture(null);
        }

        @LeaderOnly("expiry")
        public int returnsInt() {
            return 0;
        }

        @LeaderOnly("expiry")
        public final void finalMethod() {}
    }

    static class Chores {

        @LeaderOnly("${chores.group}")
        public Optional<String> sweep() {
            return Optional.of("swept");
        }
    }

    @Test
    void annotationDeclaresItsGroup() {
        contextRunner
                .withBean(Chores.class)
                .withPropertyValues("chores.group=chores")
                .run(context -> {
                    await().until(() -> context.getBean(Chores.class).sweep().isPresent());
                    assertThat(context.getBean(InstanceCoordinator.class)
                                    .status("expiry")
                                    .settings()
                                    .priority())
                            .isEqualTo(3);
                });
    }

    @Test
    void otherSpellingOfConfiguredGroupFailsStart() {
        contextRunner
                .withBean(Chores.class)
                .withPropertyValues("chores.group=Expiry")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("its groups are [expiry]"));
    }
}
