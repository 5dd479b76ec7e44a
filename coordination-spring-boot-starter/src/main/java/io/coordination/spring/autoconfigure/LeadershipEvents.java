package io.coordination.spring.autoconfigure;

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
 * Publishes who leads one group, on threads of the coordinator. It gives leadership up when the listeners of {@link LeadershipRevoked} have returned.
 *
 * <p>Spring calls all listeners of an event on one thread, so a slow one delays the later events of the group. {@link LeadershipRevoked} then overtakes
 * them. It is published again in its order, because the listeners after the slow one have yet to hear {@link LeadershipGranted}.
 */
final class LeadershipEvents {

    private static final long SHORTEST_DELAY = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_DELAY = TimeUnit.SECONDS.toNanos(1);

    private final String group;
    private final long overtakeAfter;
    private final ApplicationEventPublisher publisher;

    /** Held while an event overtakes, so that no listener hears it after the next term has been announced. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition advanced = lock.newCondition();

    /** The last term whose end has come up in order. Guarded by the lock. */
    private long lastRevoked;

    LeadershipEvents(String group, Duration stopWithin, ApplicationEventPublisher publisher) {
        this.group = group;
        this.overtakeAfter = Math.max(SHORTEST_DELAY, Math.min(LONGEST_DELAY, stopWithin.toNanos() / 2));
        this.publisher = publisher;
    }

    /** The coordinator calls each of these listeners independently of the other. */
    void watch(InstanceCoordinator coordinator) {
        coordinator.watch(new InOrder());
        coordinator.watch(new Overtaking());
    }

    private final class InOrder implements LeadershipListener {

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
                    lastRevoked = leadership.term().value();
                    advanced.signalAll();
                } finally {
                    lock.unlock();
                }
                publisher.publishEvent(new LeadershipRevoked(leadership));
            }
        }

        @Override
        public void changed(String of, @Nullable Leader leader) {
            if (of.equals(group)) {
                publisher.publishEvent(new LeaderChanged(group, leader));
            }
        }
    }

    private final class Overtaking implements LeadershipListener {

        @Override
        public void revoked(Leadership leadership) {
            if (!leadership.group().equals(group)) {
                return;
            }
            lock.lock();
            try {
                if (!comesUpInTime(leadership.term().value())) {
                    publisher.publishEvent(new LeadershipRevoked(leadership));
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } finally {
                lock.unlock();
            }
        }

        private boolean comesUpInTime(long term) throws InterruptedException {
            long left = overtakeAfter;
            while (lastRevoked < term && left > 0) {
                left = advanced.awaitNanos(left);
            }
            return lastRevoked >= term;
        }
    }
}
