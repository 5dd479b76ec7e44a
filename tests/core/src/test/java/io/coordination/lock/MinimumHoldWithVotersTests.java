package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.SimulatedPeers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/**
 * Tests minimum hold times with the peers store, whose voters keep a lease only for the lease duration, and at most for
 * their maximum grant duration.
 */
@Timeout(60)
class MinimumHoldWithVotersTests {

    private static final Resource JOB = Resource.named("job");
    private static final LockOptions DEFAULTS = LockOptions.defaults();
    private static final LockOptions LONG_HOLD = DEFAULTS.withMinimumHold(Duration.ofMinutes(5));

    private final SimulatedPeers voters = new SimulatedPeers(Duration.ofSeconds(10));
    private final FaultyStore faultyStore = new FaultyStore(voters);
    private final DistributedLockManager local = manager("here", faultyStore);
    private final DistributedLockManager remote = manager("there", voters);

    @Test
    void longHoldLastsWhileHolderIsAlive() {
        assertThat(local.acquireAsync(JOB, LONG_HOLD).join().closeAndWait()).isTrue();

        assertThat(secondsUntilFree()).as("seconds").isEqualTo(300);
    }

    @Tag("mutations")
    @Test
    void mutationThatTrustsVotersWithLongHoldIsDetected() {
        new Mutation(
                        "voters keep any hold",
                        "\\[seconds].*",
                        Mutant.of(HoldLimit.class, "? grant.storeLease.lease", "? LockOptions.LONGEST"))
                .assertDetectedWithin(1, seed -> longHoldLastsWhileHolderIsAlive());
    }

    @ParameterizedTest(name = "lease {0} s, hold {1} s: {2} s")
    @CsvSource({"30, 8, 10", "30, 300, 10", "4, 8, 4"})
    void lockIsKeptForOneLeaseAfterCrash(int lease, int holdSeconds, int expectedSeconds) {
        LockOptions options =
                DEFAULTS.withLease(Duration.ofSeconds(lease)).withMinimumHold(Duration.ofSeconds(holdSeconds));
        local.acquireAsync(JOB, options).join().close();

        faultyStore.onRenew(Fault.SILENT);
        faultyStore.onRelease(Fault.SILENT);

        assertThat(secondsUntilFree()).isEqualTo(expectedSeconds);
    }

    @Test
    void lockIsKeptForOneLeaseAfterShutdown() {
        local.acquireAsync(JOB, LONG_HOLD).join().close();
        voters.pass(Duration.ofSeconds(62));

        assertThat(local.shutDown()).isDone();

        assertThat(secondsUntilFree()).isEqualTo(10);
    }

    @Test
    void unsupportedHoldLogsOneWarningPerName() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.coordination.lock");
        Level originalLevel = logger.getLevel();
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try {
            local.acquireAsync(Resource.of("billing", "1"), LONG_HOLD).join();
            local.acquireAsync(Resource.of("billing", "2"), LONG_HOLD).join();
            local.acquireAsync(Resource.named("brief"), DEFAULTS.withMinimumHold(Duration.ofSeconds(10)))
                    .join();
            local.acquireAsync(JOB, DEFAULTS).join().holdFor(Duration.ofMinutes(1), Duration.ofMinutes(1));
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(originalLevel);
        }

        assertThat(appender.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("has a minimum hold"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("billing", "5 min", "10 s", "coordination.peers.grant"),
                        line -> assertThat(line).contains("job", "1 min"));
    }

    /**
     * Returns the whole seconds until another instance acquires the lock. Voters keep a lease 2% longer than its holder
     * does, which the rounding hides.
     */
    private long secondsUntilFree() {
        long start = voters.time().nanos();
        CompletableFuture<Long> nanosUntilGranted = remote.acquireAsync(
                        JOB, DEFAULTS.withWaitAtMost(Duration.ofMinutes(6)))
                .thenApply(lease -> voters.time().nanos() - start);
        voters.pass(Duration.ofMinutes(6));
        return Duration.ofNanos(nanosUntilGranted.join()).toSeconds();
    }

    private DistributedLockManager manager(String nodeId, LeaseStore store) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .store(store)
                .wakeUps(voters)
                .timeSource(voters.time())
                .scheduler(voters.scheduler())
                .executor(Runnable::run)
                .build();
    }
}
