package io.coordination.process;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.process.Line.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Threads that acquire leases on seats, write under them, and release them, from the time the instance is ready until
 * it stops.
 */
class Load implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    static final String LOCK_NAME = "seat";
    static final int SEATS = 4;

    private static final int LONG_HOLD_ONE_IN = 10;

    private final DistributedLockManager locks;
    private final BoxOffice boxOffice;
    private final Ledger ledger;
    private final Reporter reporter;
    private final long seed;

    /** The first worker locks through the annotation, and the last one holds its leases for longer. */
    private final int workerCount;

    private final List<Thread> workers = new ArrayList<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean running;

    Load(
            DistributedLockManager locks,
            BoxOffice boxOffice,
            Ledger ledger,
            Reporter reporter,
            long seed,
            int workerCount) {
        this.locks = locks;
        this.boxOffice = boxOffice;
        this.ledger = ledger;
        this.reporter = reporter;
        this.seed = seed;
        this.workerCount = workerCount;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && workers.isEmpty()) {
            reporter.report(Kind.READY, "ready");
            for (int i = 0; i < workerCount; i++) {
                Random random = new Random(seed + i);
                boolean annotated = i == 0;
                boolean slow = i == workerCount - 1;
                Thread worker = new Thread(() -> runWorker(annotated, slow, random), "worker-" + i);
                workers.add(worker);
                worker.start();
            }
        }
    }

    private void runWorker(boolean annotated, boolean slow, Random random) {
        try {
            while (!pause(random.nextInt(40))) {
                String seat = String.valueOf(random.nextInt(SEATS));
                int holdMillis = slow ? randomSlowHoldMillis(random) : random.nextInt(20);
                long requestedAt = System.nanoTime();
                try {
                    if (annotated) {
                        sell(seat, holdMillis, requestedAt);
                    } else {
                        acquire(seat, holdMillis, requestedAt);
                    }
                } catch (LockNotAcquiredException refused) {
                    long now = System.nanoTime();
                    reporter.report(
                            new Line(Kind.REFUSED, seat, 0, requestedAt, now, now, refused.reason() + " " + refused));
                }
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, Thread.currentThread().getName() + " has failed: " + failure);
        }
    }

    /** Returns a hold time that is long enough to overlap with a fault, and sometimes long enough to need renewals. */
    private static int randomSlowHoldMillis(Random random) {
        return random.nextInt(LONG_HOLD_ONE_IN) == 0 ? 1_000 + random.nextInt(1_000) : 50 + random.nextInt(400);
    }

    private void acquire(String seat, int holdMillis, long requestedAt) throws InterruptedException {
        Lease lease = locks.acquire(Resource.of(LOCK_NAME, seat));
        LeaseSession session = new LeaseSession(reporter, ledger, lease, requestedAt, "acquired");
        useLease(session, holdMillis);
        session.release();
    }

    private void sell(String seat, int holdMillis, long requestedAt) {
        AtomicReference<LeaseSession> sessionReference = new AtomicReference<>();
        long[] releaseStartedAt = {requestedAt};
        try {
            boxOffice.sell(seat, lease -> {
                LeaseSession session = new LeaseSession(reporter, ledger, lease, requestedAt, "annotated");
                sessionReference.set(session);
                useLease(session, holdMillis);
                releaseStartedAt[0] = session.reportReleasing();
            });
        } catch (LeaseLostException lost) {
            // Already reported by the loss listener
        } finally {
            LeaseSession session = sessionReference.get();
            if (session != null) {
                session.reportReleased(releaseStartedAt[0]);
            }
        }
    }

    private void useLease(LeaseSession session, int holdMillis) {
        session.begin();
        pause(holdMillis / 2);
        session.write();
        pause(holdMillis / 2);
        session.reportHeld();
    }

    /** Sleeps for the given time. Returns true, without waiting for the full time, if the instance stops. */
    private boolean pause(int millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException("Workers must not be interrupted.", e);
        }
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        stopped.countDown();
        for (Thread worker : workers) {
            try {
                worker.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
