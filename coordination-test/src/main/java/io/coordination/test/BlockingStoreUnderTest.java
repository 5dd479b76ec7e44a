package io.coordination.test;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A blocking store with a settable clock, such as a database that reads the time from a row. Time advances for the
 * store and its clients together, in small steps, and only when all calls have completed, so the load on the machine
 * does not affect the tests.
 */
public final class BlockingStoreUnderTest implements StoreUnderTest {

    private static final Duration STEP = Duration.ofMillis(20);
    private static final long CALL_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final LongConsumer clockSetter;
    private final @Nullable WakeUps wakeUps;
    private final LeaseStore store;

    /**
     * Creates a fixture for a store and its clock.
     *
     * @param store the store under test
     * @param wakeUps the store's wake-ups, or null if it provides none
     * @param clockSetter sets the store's clock, in microseconds since 1970
     */
    public BlockingStoreUnderTest(BlockingLeaseStore store, @Nullable WakeUps wakeUps, LongConsumer clockSetter) {
        this.clockSetter = clockSetter;
        this.wakeUps = wakeUps;
        this.store = new CountingLeaseStore(new ThreadedLeaseStore(store, "store", Duration.ofSeconds(60), time, time));
        clockSetter.accept(time.now().micros());
    }

    @Override
    public LeaseStore store() {
        return store;
    }

    @Override
    public @Nullable WakeUps wakeUps() {
        return wakeUps;
    }

    @Override
    public TimeSource time() {
        return time;
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public void pass(Duration duration) {
        for (Duration remaining = duration; !remaining.isZero(); ) {
            Duration step = remaining.compareTo(STEP) < 0 ? remaining : STEP;
            awaitPendingCalls();
            // Advance the store first, because its clock must never be behind that of its clients
            clockSetter.accept(time.now().micros() + step.toNanos() / 1_000);
            time.advance(step);
            remaining = remaining.minus(step);
        }
        awaitPendingCalls();
    }

    private void awaitPendingCalls() {
        long startedAt = System.nanoTime();
        while (inFlight.get() > 0) {
            if (System.nanoTime() - startedAt > CALL_TIMEOUT_NANOS) {
                throw new IllegalStateException("The store is not responding.");
            }
            LockSupport.parkNanos(20_000);
        }
    }

    /** Counts the calls in flight. */
    private final class CountingLeaseStore implements LeaseStore {

        private final LeaseStore delegate;

        CountingLeaseStore(LeaseStore delegate) {
            this.delegate = delegate;
        }

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            delegate.acquire(request, trackInFlight(reply));
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            delegate.renew(request, trackInFlight(reply));
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            delegate.release(resource, ticket, trackInFlight(reply));
        }

        private <A> Consumer<A> trackInFlight(Consumer<? super A> reply) {
            inFlight.incrementAndGet();
            return answer -> {
                try {
                    reply.accept(answer);
                } finally {
                    inFlight.decrementAndGet();
                }
            };
        }
    }
}
