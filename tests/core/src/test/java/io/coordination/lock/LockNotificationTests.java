package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the notifications that observers and the log receive. */
class LockNotificationTests {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final LockOptions OPTIONS = LockOptions.defaults().withLease(LEASE);
    private static final Resource SEAT = Resource.named("seat");

    private final VirtualTime time = new VirtualTime();
    private final FaultyStore store = new FaultyStore(new LocalLeaseStore(time));
    private final List<String> events = new ArrayList<>();
    private final List<EndedLease> ended = new ArrayList<>();
    private final Logger log = (Logger) LoggerFactory.getLogger("io.coordination.lock");
    private final ListAppender<ILoggingEvent> logAppender = new ListAppender<>();

    private final DistributedLockManager locks = new LockManagerBuilder()
            .timeSource(time)
            .scheduler(time)
            .executor(Runnable::run)
            .store(store)
            .observer(new RecordingObserver())
            .build();

    @BeforeEach
    void attachAppender() {
        logAppender.start();
        log.addAppender(logAppender);
        log.setAdditive(false);
        log.setLevel(Level.WARN);
    }

    @AfterEach
    void detachAppender() {
        log.setLevel(Level.OFF);
        log.setAdditive(true);
        log.detachAppender(logAppender);
    }

    @Test
    void observersAreNotifiedOfWaitsAndOutcomes() throws InterruptedException {
        Instant since = Instant.EPOCH.plusNanos(time.now().micros() * 1_000);
        Lease first = locks.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> second = locks.acquireAsync(SEAT, OPTIONS);
        CompletableFuture<Lease> shortWait = locks.acquireAsync(SEAT, OPTIONS.withWaitAtMost(Duration.ofMillis(500)));
        CompletableFuture<Lease> cancelled = locks.acquireAsync(SEAT, OPTIONS);
        assertThat(shortWait).isNotDone();
        time.advance(Duration.ofMillis(500));
        cancelled.cancel(true);
        first.close();
        second.join().close();

        assertThat(events)
                .containsExactly(
                        "acquired after PT0S",
                        "waiting",
                        "waiting",
                        "waiting",
                        "not acquired after PT0.5S of waiting: BUSY",
                        "not acquired after PT0.5S of waiting: null",
                        "ended",
                        "acquired after PT0.5S of waiting",
                        "ended");
        assertThat(ended.get(0))
                .isEqualTo(new EndedLease(SEAT, first.holder(), first.token(), since, Duration.ofMillis(500), null));
        assertThat(logAppender.list).isEmpty();
    }

    @Test
    void atRiskAndLostLeasesAreObservedAndLogged() throws InterruptedException {
        store.onRenew(Fault.REQUEST_LOST);
        Lease lease = locks.acquire(SEAT, OPTIONS);
        time.advance(LEASE);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        store.onRenew(Fault.SILENT);
        locks.acquire(Resource.named("other"), OPTIONS);
        time.advance(LEASE);

        assertThat(events).containsSubsequence("acquired after PT0S", "at risk", "lost: EXPIRED", "ended");
        assertThat(ended).extracting(EndedLease::loss).containsOnly(LeaseLoss.Reason.EXPIRED);
        assertThat(logMessages())
                .anyMatch(line -> line.contains("\"seat\"") && line.contains("at risk: its renewal failed"))
                .anyMatch(line -> line.contains("\"other\"") && line.contains("at risk: its renewal got no response"))
                .anyMatch(line -> line.contains("\"seat\"") && line.endsWith("Its holder was " + lease.holder() + "."));
    }

    @Test
    void longHoldIsLoggedWithRemedy() throws InterruptedException {
        Lease lease = locks.acquire(SEAT, OPTIONS.withMaximumHold(Duration.ofSeconds(10)));
        time.advance(Duration.ofSeconds(6));
        assertThat(logMessages())
                .singleElement()
                .satisfies(line ->
                        assertThat(line).contains("\"seat\"", lease.holder().toString(), "10 s", "raise maximum-hold"));
    }

    private List<String> logMessages() {
        return logAppender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private final class RecordingObserver implements LockObserver {

        @Override
        public void waiting(Resource resource) {
            events.add("waiting");
        }

        @Override
        public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
            events.add("acquired after " + waited + (contended ? " of waiting" : ""));
        }

        @Override
        public void notAcquired(
                Resource resource,
                Duration waited,
                boolean contended,
                LockNotAcquiredException.@Nullable Reason reason) {
            events.add("not acquired after " + waited + (contended ? " of waiting: " : ": ") + reason);
        }

        @Override
        public void atRisk(Resource resource, FencingToken token) {
            events.add("at risk");
        }

        @Override
        public void ended(EndedLease lease) {
            events.add("ended");
            ended.add(lease);
        }

        @Override
        public void lost(LeaseLoss loss) {
            events.add("lost: " + loss.reason());
        }
    }
}
