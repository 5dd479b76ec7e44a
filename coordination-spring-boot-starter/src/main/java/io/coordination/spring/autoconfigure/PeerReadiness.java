package io.coordination.spring.autoconfigure;

import io.coordination.peer.PeerState;
import io.coordination.spring.actuate.PeerStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;

/**
 * Marks the application as not ready while its vote does not count yet or while it is not linked to a majority, so that
 * a rolling update waits before stopping the next instance. The wait for links is bounded, because other instances may
 * start only after this one is ready. Does not override an application that declares itself not ready.
 */
final class PeerReadiness implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    private static final long LOOK = Duration.ofMillis(100).toNanos();

    /**
     * Other instances reach an instance at a new address only after their cached DNS entry has expired, which takes 30
     * s in a JVM.
     */
    private static final long LONGEST_WAIT_FOR_LINKS = Duration.ofSeconds(45).toNanos();

    private final ObjectProvider<PeerStatus> peers;
    private final OwnProcess own;
    private final ApplicationAvailability availability;
    private final ApplicationEvents events;
    private final AtomicLong decisions = new AtomicLong();
    private final long madeAt;

    PeerReadiness(
            ObjectProvider<PeerStatus> peers,
            OwnProcess own,
            ApplicationAvailability availability,
            ApplicationEvents events) {
        this.peers = peers;
        this.madeAt = own.time().now().nanos();
        this.own = own;
        this.availability = availability;
        this.events = events;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() == events) {
            return;
        }
        // The state was set by the application, or by Spring Boot at the end of startup
        long decision = decisions.incrementAndGet();
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && !isReady()) {
            events.readinessChanged(ReadinessState.REFUSING_TRAFFIC);
            lookLater(decision);
        }
    }

    private void look(long decision) {
        if (decisions.get() != decision) {
            return;
        }
        if (isReady()) {
            events.readinessChanged(ReadinessState.ACCEPTING_TRAFFIC);
            return;
        }
        // A listener that runs after this one may have seen the stale state last
        if (availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) {
            events.readinessChanged(ReadinessState.REFUSING_TRAFFIC);
        }
        lookLater(decision);
    }

    private void lookLater(long decision) {
        var unused = own.scheduler().at(own.time().now().nanos() + LOOK, () -> look(decision));
    }

    private boolean isReady() {
        PeerStatus status = peers.getObject();
        boolean hasWaitedEnough = own.time().now().nanos() - madeAt > LONGEST_WAIT_FOR_LINKS;
        return status.state() == PeerState.READY && (status.hasQuorum() || hasWaitedEnough);
    }
}
