package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.annotation.WithLock;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Runs several instances in one JVM, over real WebSockets. */
@Tag("integration")
class PeersTests {

    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);
    private static final Resource SEAT = Resource.of("seat", "A-12");

    private static final Instances instances = new Instances(Application.class, WebApplicationType.NONE);

    @BeforeEach
    void startAll() {
        instances.startAll();
    }

    @AfterAll
    static void stopAll() {
        instances.close();
    }

    @Test
    void lockIsExclusiveAcrossAllInstances() throws Exception {
        List<Long> tokens = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            for (String holder : Instances.VOTERS) {
                try (Lease lease = instances.locks(holder).acquire(SEAT)) {
                    tokens.add(lease.token().value());
                    for (String other : Instances.VOTERS) {
                        if (!other.equals(holder)) {
                            assertThatExceptionOfType(LockNotAcquiredException.class)
                                    .isThrownBy(() -> instances.locks(other).acquire(SEAT, NO_WAIT));
                        }
                    }
                }
            }
        }
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void annotatedMethodsOfAllInstancesExcludeEachOther() throws Exception {
        AtomicInteger concurrent = new AtomicInteger();
        AtomicInteger maxConcurrent = new AtomicInteger();
        List<Thread> buyers = new ArrayList<>();
        AtomicInteger sold = new AtomicInteger();
        for (ConfigurableApplicationContext instance : instances.all()) {
            for (int i = 0; i < 4; i++) {
                Thread buyer = new Thread(() -> {
                    for (int ticket = 0; ticket < 25; ticket++) {
                        instance.getBean(BoxOffice.class).sell(() -> {
                            maxConcurrent.accumulateAndGet(concurrent.incrementAndGet(), Math::max);
                            Thread.yield();
                            concurrent.decrementAndGet();
                            sold.incrementAndGet();
                        });
                    }
                });
                buyers.add(buyer);
                buyer.start();
            }
        }
        for (Thread buyer : buyers) {
            buyer.join();
        }

        assertThat(sold).hasValue(3 * 4 * 25);
        assertThat(maxConcurrent).hasValue(1);
    }

    @Test
    void locksSurviveLossOfOneVoterButNotTwo() throws Exception {
        instances.stop("box-c");
        try (Lease lease = instances.locks("box-a").acquire(SEAT)) {
            assertThat(lease.state() == LeaseState.HELD).isTrue();
        }

        instances.stop("box-b");

        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> instances.locks("box-a").acquire(SEAT, NO_WAIT))
                .satisfies(e ->
                        assertThat(e.getCause()).hasMessageContaining("box-b").hasMessageContaining("box-c"));
    }

    @Test
    void restartedVoterRecoversStateFromOthers() throws Exception {
        try (Lease lease = instances.locks("box-a").acquire(SEAT)) {
            instances.stop("box-b");
            instances.start("box-b");
            instances.awaitReady("box-b");
            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> instances.locks("box-b").acquire(SEAT, NO_WAIT));
            assertThat(lease.state() == LeaseState.HELD).isTrue();
        }
    }

    @Test
    void workerAcquiresLocksWithoutVoting() throws Exception {
        // If workers may request locks, voters wait for the full grant duration at startup
        try (Instances instancesWithWorkers = new Instances(
                Application.class,
                WebApplicationType.NONE,
                "--coordination.peers.workers=true",
                "--coordination.peers.fresh=false",
                "--coordination.peers.grant=500ms")) {
            instancesWithWorkers.start("box-a");
            instancesWithWorkers.start("box-b");
            instancesWithWorkers.start("worker-1", "--coordination.peers.role=worker");
            Awaitility.await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                try (Lease lease = instancesWithWorkers.locks("worker-1").acquire(SEAT, NO_WAIT)) {
                    return lease.state() == LeaseState.HELD;
                }
            });
            instancesWithWorkers.stop("worker-1");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    static class Application {

        @Bean
        BoxOffice boxOffice() {
            return new BoxOffice();
        }
    }

    static class BoxOffice {

        @WithLock("box-office")
        void sell(Runnable sale) {
            sale.run();
        }
    }
}
