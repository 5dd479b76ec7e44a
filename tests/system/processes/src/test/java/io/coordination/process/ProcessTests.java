package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs three processes under load and faults. Afterwards, their reported events, the messages that they handled, and
 * the writes that the database accepted must be consistent.
 *
 * <p>{@code UncoordinatedTests} shows that these checks can fail. Logs are in its module's {@code target/processes}.
 * {@code SOAK_SEED} repeats the faults of a soak run, but not its timing. The processes start from a class data archive
 * in {@code target/class-data}, which is created again when the class path changes.
 */
@EnabledOnOs(OS.LINUX)
class ProcessTests {

    private static final String A = Cluster.NODES.get(0);
    private static final String B = Cluster.NODES.get(1);
    private static final String C = Cluster.NODES.get(2);

    private static Cluster cluster;
    private static History history;
    private static HandledMessages handledMessages;

    @BeforeAll
    static void startAll() {
        cluster = new Cluster(
                "tests",
                1,
                "--coordination.jdbc.initialize-schema=always",
                // A restart can be slow on a busy machine
                "--coordination.messages.patience=5m",
                "--spring.main.sources=" + InboxListener.class.getName());
        history = cluster.history();
        cluster.awaitProgress(Cluster.NODES);
        handledMessages = new HandledMessages(cluster);
    }

    @AfterEach
    void verifyHistory() {
        cluster.clearFaults();
        handledMessages.check();
        assertThat(history.violations()).isEmpty();
    }

    @AfterAll
    static void stopAll() {
        if (cluster != null) {
            System.out.println("processes: " + history.summary());
            cluster.close();
        }
    }

    @Test
    void otherInstancesContinueAfterLeaderIsKilled() {
        cluster.killLeaderAndRestartIt();
    }

    /**
     * Pauses the leader until its links time out. After resuming, it must still handle all messages from that period.
     */
    @Test
    void lateWriteOfPausedProcessIsFencedOff() {
        cluster.pauseLeaderUntilItsLeasesExpire(paused -> cluster.await(
                paused + " is gone",
                () -> cluster.queryLinks(paused.equals(A) ? B : A).contains(paused + "=GONE")));
        cluster.awaitProgress(Cluster.NODES);
    }

    @Test
    void noLockIsAcquiredUntilMajorityReturns() {
        cluster.child(B).pause();
        cluster.child(C).pause();
        long latestLeaseEnd = System.nanoTime() + Cluster.LEASE.toNanos();

        // Messages in flight when the voters stopped may have briefly extended a lease in this instance's own vote.
        assertThat(awaitRefusal(A, latestLeaseEnd + Cluster.LEASE.toNanos()))
                .contains("1 of 3 voters answered")
                .contains(B)
                .contains(C);
        assertThat(history.lastHeldAt(A)).isLessThan(latestLeaseEnd);

        cluster.child(B).resume();
        cluster.child(C).resume();
        cluster.awaitProgress(Cluster.NODES);
    }

    /** Restarts the instance that has a data directory. {@code scripts/rolling-update} restarts all instances. */
    @Test
    void otherInstancesContinueDuringGracefulRestart() {
        cluster.child(A).terminate();
        cluster.awaitProgress(List.of(B, C));
        cluster.clearFaults();
        cluster.awaitProgress(Cluster.NODES);
    }

    @Test
    void brokenLinkDoesNotBlockAnyInstance() {
        cluster.wires().cut(A, B);

        cluster.awaitProgress(Cluster.NODES);

        cluster.wires().heal();
        cluster.awaitLinks();
        cluster.awaitProgress(Cluster.NODES);
    }

    @Test
    void isolatedInstanceHoldsNoLocksUntilReconnected() {
        cluster.wires().silence(C);
        long latestLeaseEnd = System.nanoTime() + Cluster.LEASE.toNanos();

        // Messages in flight when the links were silenced may have briefly extended a lease in this instance's own
        // vote.
        assertThat(awaitRefusal(C, latestLeaseEnd + Cluster.LEASE.toNanos()))
                .contains("1 of 3 voters answered")
                .contains(A)
                .contains(B);
        assertThat(history.lastHeldAt(C)).isLessThan(latestLeaseEnd);
        cluster.awaitProgress(List.of(A, B));

        cluster.wires().heal();
        cluster.awaitLinks();
        cluster.awaitProgress(Cluster.NODES);
    }

    /**
     * Returns the reason why a lock request made after the given time failed. It waits for the expected reason, because
     * a request that joined an older request may still receive that request's response.
     */
    private static String awaitRefusal(String node, long since) {
        AtomicReference<String> refusal = new AtomicReference<>("");
        cluster.await(node + " is refused because too few voters respond", () -> {
            history.lastRefusal(node, since).ifPresent(line -> refusal.set(line.detail()));
            return refusal.get().contains("voters answered");
        });
        return refusal.get();
    }
}
