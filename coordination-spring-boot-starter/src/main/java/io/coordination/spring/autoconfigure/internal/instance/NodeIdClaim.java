package io.coordination.spring.autoconfigure.internal.instance;

import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.runtime.SecureNonces;
import io.coordination.spring.autoconfigure.internal.lifecycle.Phases;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Chooses a default node id that no other instance in the store uses, and keeps it reserved until this instance has
 * registered.
 */
public final class NodeIdClaim implements SmartLifecycle, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");
    private static final long RENEWAL_MILLIS = 1_000;

    /** Maximum time to wait for the release of the reservation. After that, the reservation is left to expire. */
    private static final long RELEASE_TIMEOUT_MILLIS = 1_000;

    private final Registry registry;
    private final NodeIdReservations reservations;
    private final String claimant = new SecureNonces().hex();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Thread renewer;
    private volatile @Nullable RuntimeException failure;

    public NodeIdClaim(Registry registry, NodeIdReservations reservations) {
        this.registry = registry;
        this.reservations = reservations;
    }

    /**
     * Returns the lowest name that is free both on this machine and in the store. Store failures are never propagated.
     */
    NodeName acquire(HostNames names) {
        NodeIdSearch search = new NodeIdSearch(registry, reservations, claimant, names::isFree);
        try {
            NodeName name = names.acquireLowest(search::reserve);
            Thread thread = new Thread(() -> keepReserved(name.name()), "coordination-node-id");
            thread.setDaemon(true);
            thread.start();
            renewer = thread;
            return name;
        } catch (RuntimeException unavailable) {
            log.debug("Could not query the store for free node ids", unavailable);
            failure = unavailable;
            // A node id cannot change later, so if a collision is likely, working links matter more than a stable name
            return search.isHostNameShared() || names.isLocalhost()
                    ? names.unlockedName(ThreadLocalRandom.current().nextInt(100_000_000, 1_000_000_000))
                    : names.acquireLowest(name -> true);
        }
    }

    /**
     * Returns the store failure that occurred during {@link #acquire}, so that startup need not wait for the store a
     * second time.
     */
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    private void keepReserved(String nodeId) {
        try {
            while (!closed.await(RENEWAL_MILLIS, TimeUnit.MILLISECONDS)) {
                runQuietly(() -> reservations.reserve(nodeId, claimant, NodeIdSearch.RESERVATION_LIFETIME));
            }
            runQuietly(() -> reservations.release(nodeId, claimant));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void runQuietly(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException unavailable) {
            log.debug("The node id reservation could not be updated and may expire", unavailable);
        }
    }

    /**
     * Returns a phase just after the registration of this instance. The registration protects the node id from then on,
     * so {@link #start} releases the reservation.
     */
    @Override
    public int getPhase() {
        return Phases.PEERS + 1;
    }

    @Override
    public void start() {
        close();
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return false;
    }

    /** Releases the reservation. */
    @Override
    public void close() {
        closed.countDown();
        Thread thread = renewer;
        try {
            if (thread != null) {
                thread.join(RELEASE_TIMEOUT_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
