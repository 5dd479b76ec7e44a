package io.coordination.process;

import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.election.NotLeaderException;
import io.coordination.lock.LeaseLostException;
import io.coordination.process.Line.Kind;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * The leader's workload. It writes with its term as the fencing token, and reports its leadership with the same events
 * that {@link Load} reports for a lease on a seat.
 */
class LeaderWorkload implements LeadershipListener {

    static final String GROUP = "work";

    private static final int WRITE_INTERVAL_MILLIS = 50;

    private final InstanceCoordinator coordinator;
    private final Ledger ledger;
    private final Reporter reporter;

    /** A lower bound on the time at which any lease was granted. */
    private final long createdAt = System.nanoTime();

    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable LeaseSession session;
    private long releaseStartedAt;

    LeaderWorkload(InstanceCoordinator coordinator, Ledger ledger, Reporter reporter) {
        this.coordinator = coordinator;
        this.ledger = ledger;
        this.reporter = reporter;
    }

    @Override
    public void elected(Leadership leadership) {
        LeaseSession newSession = new LeaseSession(reporter, ledger, leadership.lease(), createdAt, "leads");
        newSession.begin();
        session = newSession;
    }

    @Override
    public void revoked(Leadership leadership) {
        LeaseSession endedSession = session;
        if (endedSession != null) {
            releaseStartedAt = endedSession.reportReleasing();
        }
    }

    /** Reports that the release has completed. This callback is also invoked after the lease has been released. */
    @Override
    public void changed(String group, @Nullable Leader leader) {
        LeaseSession endedSession = session;
        if (endedSession != null && releaseStartedAt != 0) {
            endedSession.reportReleased(releaseStartedAt);
            session = null;
            releaseStartedAt = 0;
        }
    }

    @EventListener
    void onApplicationReady(ApplicationReadyEvent ready) {
        Thread worker = new Thread(this::writeUntilStopped, "leader");
        worker.setDaemon(true);
        worker.start();
    }

    @EventListener
    void onContextClosed(ContextClosedEvent closed) {
        stopped.countDown();
    }

    private void writeUntilStopped() {
        try {
            while (!stopped.await(WRITE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                write();
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, "leader: " + failure);
        }
    }

    private void write() throws InterruptedException {
        try {
            coordinator.<Void, RuntimeException>callAsLeader(GROUP, leadership -> {
                LeaseSession current = session;
                // The elected callback may not have run yet
                if (current != null && current.lease().token().equals(leadership.term())) {
                    current.write();
                    current.reportHeld();
                }
                return null;
            });
        } catch (NotLeaderException | LeaseLostException notLeader) {
            // Another instance is the leader
        }
    }
}
