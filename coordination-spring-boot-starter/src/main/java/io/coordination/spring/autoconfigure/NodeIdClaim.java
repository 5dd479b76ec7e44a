package io.coordination.spring.autoconfigure;

import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.runtime.SecureNonces;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Chooses a default node id that no other copy in the store has, and keeps it reserved until this copy has registered. */
final class NodeIdClaim implements SmartLifecycle, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");
    private static final long RENEWAL_MILLIS = 1_000;

    /** A reservation that is not released by then expires by itself. */
    private static final long RELEASE_TIMEOUT_MILLIS = 1_000;

    private final Registry registry;
    private final NodeIdReservations reservations;
    private final String claimant = new SecureNonces().hex();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Thread renewer;
    private volatile @Nullable RuntimeException failure;

    NodeIdClaim(Registry registry, NodeIdReservations reservations) {
        this.registry = registry;
        this.reservations = reservations;
    }

    /** Returns the lowest name that is free on this machine and in the store. It never throws because of the store. */
    NodeName take(HostNames names) {
        NodeIdSearch search = new NodeIdSearch(registry, reservations, claimant, names::isFree);
        try {
            NodeName name = names.takeLowest(search::reserve);
            Thread thread = new Thread(() -> keepReserved(name.name()), "coordination-node-id");
            thread.setDaemon(true);
            thread.start();
            renewer = thread;
            return name;
        } catch (RuntimeException unavailable) {
            log.debug("The store does not say which node ids are free", unavailable);
            failure = unavailable;
            // A node id cannot change later. So where a collision is likely, links matter more than a stable name
            return search.isHostNameShared() || names.isLocalhost()
                    ? names.numbered(ThreadLocalRandom.current().nextInt(100_000_000, 1_000_000_000))
                    : names.takeLowest(name -> true);
        }
    }

    /** How the store has failed during {@link #take}. The start need not wait for it a second time. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    private void keepReserved(String nodeId) {
        try {
            while (!ended.await(RENEWAL_MILLIS, TimeUnit.MILLISECONDS)) {
                quietly(() -> reservations.reserve(nodeId, claimant, NodeIdSearch.RESERVATION_LIFETIME));
            }
            quietly(() -> reservations.release(nodeId, claimant));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void quietly(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException unavailable) {
            log.debug("The reservation of the node id could not be changed, and may expire", unavailable);
        }
    }

    /** Just after the registration, which protects the node id from then on. */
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
        ended.countDown();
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
