package io.coordination.spring.internal.link;

import io.coordination.peer.PeerState;
import io.coordination.runtime.SerialTask;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;

/**
 * Marks the application as not ready until this instance can vote on locks and is linked to a majority of the voters,
 * so that a rolling update waits before stopping the next instance. The wait for links is bounded, because other
 * instances may start only after this one is ready. Does not override an application that declares itself not ready.
 */
public final class PeerReadiness implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * Other instances reach an instance at a new address only after their cached DNS entry has expired, which takes 30
     * s in a JVM.
     */
    private static final long MAX_LINK_WAIT_NANOS = Duration.ofSeconds(45).toNanos();

    private final ObjectProvider<PeerStatus> peers;
    private final LocalInstance instance;
    private final ApplicationAvailability availability;
    private final ApplicationEvents events;
    private final SerialTask check;
    private final long createdAt;

    /** Whether this listener has withdrawn the readiness that the application has set. */
    private volatile boolean isWaiting;

    public PeerReadiness(
            ObjectProvider<PeerStatus> peers,
            LocalInstance instance,
            ApplicationAvailability availability,
            ApplicationEvents events) {
        this.peers = peers;
        this.createdAt = instance.time().now().nanos();
        this.instance = instance;
        this.availability = availability;
        this.events = events;
        this.check = new SerialTask(
                "The check of readiness", this::checkReadiness, Runnable::run, instance.time(), instance.scheduler());
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() == events) {
            return;
        }
        // The state was set by the application, or by Spring Boot at the end of startup
        isWaiting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC && !isReady();
        if (isWaiting) {
            events.publishReadiness(ReadinessState.REFUSING_TRAFFIC);
            check.requestAfter(POLL_INTERVAL);
        }
    }

    private void checkReadiness() {
        if (!isWaiting) {
            return;
        }
        if (isReady()) {
            events.publishReadiness(ReadinessState.ACCEPTING_TRAFFIC);
            return;
        }
        // A listener that runs after this one may have seen the stale state last
        if (availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) {
            events.publishReadiness(ReadinessState.REFUSING_TRAFFIC);
        }
        check.requestAfter(POLL_INTERVAL);
    }

    private boolean isReady() {
        PeerStatus status = peers.getObject();
        boolean hasTimedOut = instance.time().now().nanos() - createdAt > MAX_LINK_WAIT_NANOS;
        return status.state() == PeerState.READY && (status.hasQuorum() || hasTimedOut);
    }
}
