package io.coordination.spring.internal.link;

import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.NodeIdReservations.Reservation;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queries the store for free node ids during one startup. The search reserves an id before it reads the registry, and
 * an instance registers before it releases its reservation, so two instances never both find the same id free.
 *
 * <p>A registration may be left over from a killed process, whose successor should get the same id. Only a renewal
 * proves that a process is running. The search therefore waits until the registration is about to expire, or until any
 * instance on another machine with this host name renews its registration.
 */
final class NodeIdSearch {
    static final Duration RESERVATION_LIFETIME = Duration.ofSeconds(4);

    /**
     * A registration that expires within this margin is stale, because a running instance renews its registration while
     * at least 4 s remain.
     */
    private static final long EXPIRY_MARGIN_MICROS = TimeUnit.SECONDS.toMicros(1);

    /** Limits the wait, because registrations in a large cluster last longer than startup can afford to wait. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Registry registry;
    private final NodeIdReservations reservations;
    private final String claimant;
    private final Predicate<String> isOnAnotherMachine;
    private @Nullable List<Entry> registrations;
    private boolean isHostNameShared;

    /**
     * Creates a search.
     *
     * @param isOnAnotherMachine tests whether a node id is derived from this host name but not held by any instance on
     *     this machine
     */
    NodeIdSearch(
            Registry registry, NodeIdReservations reservations, String claimant, Predicate<String> isOnAnotherMachine) {
        this.registry = registry;
        this.reservations = reservations;
        this.claimant = claimant;
        this.isOnAnotherMachine = isOnAnotherMachine;
    }

    /** Returns whether an instance on another machine was seen running under this host name. */
    boolean isHostNameShared() {
        return isHostNameShared;
    }

    /** Returns whether the node id was free and is now reserved. Throws an exception if the store fails. */
    boolean reserve(String nodeId) {
        if (isHostNameShared && isRegistered(nodeId, 0)) {
            return false;
        }
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        Reservation previous = null;
        while (true) {
            Reservation reservation = reservations.reserve(nodeId, claimant, RESERVATION_LIFETIME);
            boolean isOwnReservation = reservation.claimant().equals(claimant);
            readRegistry(nodeId);
            long now = reservation.until() - RESERVATION_LIFETIME.toNanos() / 1_000;
            if (isOwnReservation && !isRegistered(nodeId, now + EXPIRY_MARGIN_MICROS)) {
                return true;
            }
            isHostNameShared |= !isOwnReservation && previous != null && !previous.equals(reservation);
            if (isHostNameShared) {
                reservations.release(nodeId, claimant);
                return false;
            }
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return isOwnReservation;
            }
            previous = reservation;
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
    }

    private void readRegistry(String nodeId) {
        List<Entry> previousRegistrations = registrations;
        registrations = registry.list();
        isHostNameShared |= previousRegistrations != null
                && registrations.stream()
                        .filter(entry -> !previousRegistrations.contains(entry))
                        .map(entry -> entry.process().nodeId())
                        .anyMatch(renewed -> renewed.equals(nodeId) || isOnAnotherMachine.test(renewed));
    }

    private boolean isRegistered(String nodeId, long minExpiry) {
        return registrations != null
                && registrations.stream()
                        .anyMatch(entry -> entry.process().nodeId().equals(nodeId) && entry.until() > minExpiry);
    }
}
