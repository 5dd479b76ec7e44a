package io.coordination.spring.internal.election;

import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.spring.event.LeaderChanged;
import io.coordination.spring.event.LeadershipGranted;
import io.coordination.spring.event.LeadershipRevoked;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes the leadership events of one group on the coordinator's threads. The coordinator releases leadership once
 * the listeners of {@link LeadershipRevoked} have returned.
 *
 * <p>Spring calls all listeners of an event on one thread, so a slow listener delays the group's later events. In that
 * case, {@link LeadershipRevoked} is published ahead of the delayed events. It is published a second time in its
 * regular order, because the listeners after the slow one have not yet received {@link LeadershipGranted}.
 */
final class LeadershipEvents {

    private static final long MIN_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String group;
    private final long outOfOrderDelayNanos;
    private final ApplicationEventPublisher publisher;

    /**
     * Held while an event is published out of order, so that no listener receives it after the next term has been
     * announced.
     */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition revocationReached = lock.newCondition();

    /** The last term whose revocation has reached the {@link InOrderListener}. Guarded by the lock. */
    private long lastRevokedTerm;

    public LeadershipEvents(String group, Duration stopWithin, ApplicationEventPublisher publisher) {
        this.group = group;
        this.outOfOrderDelayNanos = Math.max(MIN_DELAY_NANOS, Math.min(MAX_DELAY_NANOS, stopWithin.toNanos() / 2));
        this.publisher = publisher;
    }

    /** Registers two listeners, which the coordinator calls independently of each other. */
    public void registerListeners(InstanceCoordinator coordinator) {
        coordinator.watch(new InOrderListener());
        coordinator.watch(new OutOfOrderListener());
    }

    private final class InOrderListener implements LeadershipListener {

        @Override
        public void elected(Leadership leadership) {
            if (leadership.group().equals(group)) {
                publisher.publishEvent(new LeadershipGranted(leadership));
            }
        }

        @Override
        public void revoked(Leadership leadership) {
            if (leadership.group().equals(group)) {
                lock.lock();
                try {
                    lastRevokedTerm = leadership.term().value();
                    revocationReached.signalAll();
                } finally {
                    lock.unlock();
                }
                publisher.publishEvent(new LeadershipRevoked(leadership));
            }
        }

        @Override
        public void changed(String changedGroup, @Nullable Leader leader) {
            if (changedGroup.equals(group)) {
                publisher.publishEvent(new LeaderChanged(group, leader));
            }
        }
    }

    private final class OutOfOrderListener implements LeadershipListener {

        @Override
        public void revoked(Leadership leadership) {
            if (!leadership.group().equals(group)) {
                return;
            }
            lock.lock();
            try {
                if (!awaitInOrderRevocation(leadership.term().value())) {
                    publisher.publishEvent(new LeadershipRevoked(leadership));
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } finally {
                lock.unlock();
            }
        }

        private boolean awaitInOrderRevocation(long term) throws InterruptedException {
            long remainingNanos = outOfOrderDelayNanos;
            while (lastRevokedTerm < term && remainingNanos > 0) {
                remainingNanos = revocationReached.awaitNanos(remainingNanos);
            }
            return lastRevokedTerm >= term;
        }
    }
}
