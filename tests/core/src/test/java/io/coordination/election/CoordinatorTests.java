package io.coordination.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a single leader whose listeners and tasks block or fail, in virtual time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CoordinatorTests {

    private static final String GROUP = "expiry";
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final CountDownLatch release = new CountDownLatch(1);
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final InstanceCoordinator coordinator = new CoordinatorBuilder(new ProcessId("box", 1), locks)
            .group(GROUP, GroupSettings.defaults().withStopWithin(SECOND))
            .timeSource(time)
            .scheduler(time)
            .callbacks(threads)
            .observer(new ElectionObserver() {
                @Override
                public void notStopped(String group, Leader leader, int bodies, int listeners) {
                    log.add(bodies + " bodies and " + listeners + " listeners still running");
                }
            })
            .build();

    @AfterEach
    void close() {
        release.countDown();
        coordinator.close();
        locks.close();
        threads.shutdownNow();
    }

    private Leadership becomeLeader() {
        coordinator.start();
        while (!coordinator.isLeader(GROUP)) {
            time.advance(Duration.ofMillis(1));
        }
        return coordinator.leadership(GROUP).orElseThrow();
    }

    @Test
    void leadershipIsReleasedAfterItsWorkEnds() throws Exception {
        Leadership leadership = becomeLeader();
        CompletableFuture<String> workStarted = new CompletableFuture<>();
        CountDownLatch interrupted = new CountDownLatch(1);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                outcome.complete(coordinator.callAsLeader(GROUP, current -> {
                    workStarted.complete("inside");
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        interrupted.countDown();
                        awaitRelease();
                    }
                    return "never";
                }));
            } catch (InterruptedException stopped) {
                outcome.complete("stopped");
            }
        });
        workStarted.get();

        CompletableFuture<?> stepDown = coordinator.stepDown(GROUP).toCompletableFuture();

        assertThat(leadership.isHeld()).isFalse();
        interrupted.await();
        assertThat(stepDown).isNotDone();
        assertThat(leadership.lease().remaining()).isPositive();
        release.countDown();
        stepDown.get();
        assertThat(leadership.lease().remaining()).isZero();
        assertThat(outcome.get()).isEqualTo("stopped");
        assertThat(log).isEmpty();
        assertThat(coordinator.status(GROUP).leader()).isNull();
    }

    private void awaitRelease() {
        try {
            release.await();
        } catch (InterruptedException e) {
            throw new AssertionError("Expected only one interrupt.", e);
        }
    }

    @Test
    void blockedListenerDoesNotKeepLeadershipForever() throws Exception {
        Leadership leadership = becomeLeader();
        CountDownLatch notified = new CountDownLatch(1);
        Object unused = coordinator.watch(new LeadershipListener() {
            @Override
            public void revoked(Leadership revokedLeadership) {
                notified.countDown();
                awaitRelease();
            }
        });

        CompletableFuture<?> stepDown = coordinator.stepDown(GROUP).toCompletableFuture();
        notified.await();
        time.advance(SECOND.minusNanos(1));
        assertThat(stepDown).isNotDone();
        assertThat(leadership.lease().remaining()).isPositive();
        time.advance(Duration.ofNanos(1));

        stepDown.get();
        assertThat(leadership.lease().remaining()).isZero();
        assertThat(log).containsExactly("0 bodies and 1 listeners still running");
    }

    @Test
    void throwingListenerDoesNotAffectOtherListeners() throws Exception {
        Object first = coordinator.watch(new LeadershipListener() {
            @Override
            public void elected(Leadership leadership) {
                throw new AssertionError("on purpose");
            }
        });
        CompletableFuture<String> notified = new CompletableFuture<>();
        Object second = coordinator.watch(new LeadershipListener() {
            @Override
            public void elected(Leadership leadership) {
                notified.complete(leadership.group());
            }
        });
        assertThat(first).isNotEqualTo(second);

        becomeLeader();

        assertThat(notified.get()).isEqualTo(GROUP);
    }

    @Test
    void lateListenerIsNotifiedOfCurrentState() throws Exception {
        Leadership leadership = becomeLeader();
        CompletableFuture<String> notified = new CompletableFuture<>();
        Object unused = coordinator.watch(new LeadershipListener() {
            private @Nullable Leader leader;

            @Override
            public void changed(String group, @Nullable Leader current) {
                leader = current;
            }

            @Override
            public void elected(Leadership current) {
                notified.complete(current.term() + " " + leader);
            }
        });
        assertThat(notified.get())
                .isEqualTo(leadership.term() + " " + new Leader(new ProcessId("box", 1), leadership.term()));
    }

    @Test
    void stepDownWaitsForAsynchronousWork() throws Exception {
        becomeLeader();
        CompletableFuture<Void> workCompletion = new CompletableFuture<>();
        CountDownLatch stopped = new CountDownLatch(1);
        Leadership leadership = coordinator.leadUntil(GROUP, workCompletion, stopped::countDown);

        CompletableFuture<?> stepDown = coordinator.stepDown(GROUP).toCompletableFuture();

        stopped.await();
        assertThat(stepDown).isNotDone();
        assertThat(leadership.lease().remaining()).isPositive();
        workCompletion.complete(null);
        stepDown.get();
        assertThat(leadership.lease().remaining()).isZero();
        assertThat(log).isEmpty();
    }

    @Test
    void pausedLeaderDetectsLostLeadership() {
        Leadership leadership = becomeLeader();

        assertThatThrownBy(() -> coordinator.callAsLeader(GROUP, current -> {
                    time.suspend(Duration.ofMinutes(1));
                    assertThat(current.isHeld()).isFalse();
                    return null;
                }))
                .isInstanceOf(LeaseLostException.class);

        assertThatThrownBy(leadership::ensureHeld)
                .isInstanceOf(NotLeaderException.class)
                .hasMessageContaining(leadership.term().toString());
        assertThat(becomeLeader().term()).isGreaterThan(leadership.term());
    }

    @Test
    void singleInstanceReacquiresLostLeaseImmediately() {
        Leadership leadership = becomeLeader();
        time.suspend(Duration.ofMinutes(1));
        assertThat(leadership.isHeld()).isFalse();

        while (!coordinator.isLeader(GROUP)) {
            time.advance(Duration.ZERO);
        }
    }

    @Test
    void unlinkedInstancesLearnLeaderFromStore() {
        LeaseStore reportingStore = new HolderReportingStore(store);
        List<InstanceCoordinator> coordinators = Stream.of("a", "b")
                .map(node -> new CoordinatorBuilder(
                                new ProcessId(node, 1),
                                new LockManagerBuilder()
                                        .process(new ProcessId(node, 1))
                                        .store(reportingStore)
                                        .wakeUps(store)
                                        .timeSource(time)
                                        .scheduler(time)
                                        .executor(Runnable::run)
                                        .build())
                        .group(GROUP, GroupSettings.defaults())
                        .timeSource(time)
                        .scheduler(time)
                        .callbacks(Runnable::run)
                        .build())
                .toList();
        coordinators.get(0).start();
        for (int leader : new int[] {0, 1, 0}) {
            while (!coordinators.get(leader).isLeader(GROUP)) {
                time.advance(Duration.ofMillis(100));
            }
            Leadership leadership = coordinators.get(leader).leadership(GROUP).orElseThrow();
            Leader expectedLeader = new Leader(new ProcessId(leader == 0 ? "a" : "b", 1), leadership.term());
            coordinators.get(1 - leader).start();
            while (!expectedLeader.equals(
                    coordinators.get(1 - leader).status(GROUP).leader())) {
                time.advance(Duration.ofMillis(100));
            }
            assertThat(coordinators.get(leader).status(GROUP).leader()).isEqualTo(expectedLeader);

            assertThat(coordinators.get(leader).pause()).isCompleted();
            assertThat(coordinators.get(leader).isLeader(GROUP)).isFalse();
        }
        coordinators.forEach(InstanceCoordinator::close);
    }

    @Test
    void invalidCallsFailWithClearMessages() {
        assertThatThrownBy(() -> coordinator.callAsLeader(GROUP, current -> "not run"))
                .isInstanceOf(NotLeaderException.class)
                .hasMessage("This instance does not lead \"expiry\", and the group has no leader.");
        assertThatThrownBy(() -> coordinator.handOver(GROUP, "other")).isInstanceOf(NotLeaderException.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> coordinator.isLeader("expirry"))
                .withMessageContaining("group named \"expirry\"; its groups are [expiry]");
        becomeLeader();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> coordinator.handOver(GROUP, "other"))
                .withMessageContaining("\"other\" cannot take over \"expiry\": it is not linked");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GroupSettings.defaults().withPriority(1_001))
                .withMessage("priority must be from -1000 to 1000, but was 1001.");
    }

    @Test
    void joinRefusesMoreThanAThousandGroups() {
        IntStream.range(1, 1_000).forEach(number -> coordinator.join("tenant-" + number));
        coordinator.join(GROUP);

        assertThatThrownBy(() -> coordinator.join("one-more")).hasMessageContaining("at most 1000 groups");
        assertThat(coordinator.groups()).hasSize(1_000);
    }
}
