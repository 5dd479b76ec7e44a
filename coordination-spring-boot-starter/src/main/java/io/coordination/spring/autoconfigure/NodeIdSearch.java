package io.coordination.spring.autoconfigure;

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
 * Asks the store, for one start, which node ids are free. It reserves an id before it reads the registry, and a copy registers before it
 * releases its reservation. So two copies never both find an id free.
 *
 * <p>A registration may be left from a killed process, whose successor should get the same id. Only a renewal shows that a process runs. So the
 * search waits until the registration is about to expire, or until any copy on another machine with this host name renews.
 */
final class NodeIdSearch {
    static final Duration RESERVATION_LIFETIME = Duration.ofSeconds(4);

    /** A running copy renews when 4 s are left, or more. */
    private static final long ABOUT_TO_EXPIRE_MICROS = TimeUnit.SECONDS.toMicros(1);

    /** The registrations of a large cluster last longer than a start may wait. */
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private final Registry registry;
    private final NodeIdReservations reservations;
    private final String claimant;
    private final Predicate<String> isOfAnotherMachine;
    private @Nullable List<Entry> registered;
    private boolean isHostNameShared;

    /** @param isOfAnotherMachine whether a node id is made from this host name, and no copy on this machine has it */
    NodeIdSearch(
            Registry registry, NodeIdReservations reservations, String claimant, Predicate<String> isOfAnotherMachine) {
        this.registry = registry;
        this.reservations = reservations;
        this.claimant = claimant;
        this.isOfAnotherMachine = isOfAnotherMachine;
    }

    /** Whether a copy on another machine was seen to run under this host name. */
    boolean isHostNameShared() {
        return isHostNameShared;
    }

    /** Returns whether the node id is free, and is now reserved. Throws if the store fails. */
    boolean reserve(String nodeId) {
        if (isHostNameShared && isRegistered(nodeId, 0)) {
            return false;
        }
        long deadline = System.nanoTime() + TIMEOUT;
        Reservation previous = null;
        while (true) {
            Reservation reservation = reservations.reserve(nodeId, claimant, RESERVATION_LIFETIME);
            boolean isOwn = reservation.claimant().equals(claimant);
            readRegistry(nodeId);
            long now = reservation.until() - RESERVATION_LIFETIME.toNanos() / 1_000;
            if (isOwn && !isRegistered(nodeId, now + ABOUT_TO_EXPIRE_MICROS)) {
                return true;
            }
            isHostNameShared |= !isOwn && previous != null && !previous.equals(reservation);
            if (isHostNameShared) {
                reservations.release(nodeId, claimant);
                return false;
            }
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return isOwn;
            }
            previous = reservation;
            LockSupport.parkNanos(PAUSE);
        }
    }

    private void readRegistry(String wanted) {
        List<Entry> before = registered;
        registered = registry.list();
        isHostNameShared |= before != null
                && registered.stream()
                        .filter(entry -> !before.contains(entry))
                        .map(entry -> entry.process().nodeId())
                        .anyMatch(renewed -> renewed.equals(wanted) || isOfAnotherMachine.test(renewed));
    }

    private boolean isRegistered(String nodeId, long beyond) {
        return registered != null
                && registered.stream()
                        .anyMatch(entry -> entry.process().nodeId().equals(nodeId) && entry.until() > beyond);
    }
}
