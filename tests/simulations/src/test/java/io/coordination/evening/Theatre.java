package io.coordination.evening;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The database shared by all instances. Each call is a transaction or part of one: it either takes full effect or
 * throws an exception and has none. Only the fencing check prevents a seat from being sold twice.
 */
final class Theatre {

    static final int PRICE = 45;

    private final boolean isGuarded;
    private final Map<Resource, FencingToken> fence = new HashMap<>();
    private final Map<Integer, Reservation> reservations = new LinkedHashMap<>();
    private final Map<Integer, List<String>> tickets = new LinkedHashMap<>();
    private final Map<String, Integer> payments = new LinkedHashMap<>();

    record Reservation(String order, long until) {}

    Theatre(boolean isGuarded) {
        this.isGuarded = isGuarded;
    }

    void check(Lease lease) {
        FencingToken largest = fence.getOrDefault(lease.resource(), lease.token());
        if (isGuarded && largest.compareTo(lease.token()) > 0) {
            throw new StaleTokenException(lease.resource(), lease.token());
        }
        fence.put(lease.resource(), lease.token());
    }

    boolean isFree(int seat) {
        return !reservations.containsKey(seat) && tickets(seat).isEmpty();
    }

    void reserve(int seat, String order, long until) {
        reservations.put(seat, new Reservation(order, until));
    }

    /** Returns the reservations whose buyer did not finish in time. */
    Map<Integer, Reservation> expired(long now) {
        Map<Integer, Reservation> expired = new LinkedHashMap<>(reservations);
        expired.values().removeIf(reservation -> reservation.until() > now);
        return expired;
    }

    boolean isReservedFor(int seat, String order) {
        Reservation reservation = reservations.get(seat);
        return reservation != null && reservation.order().equals(order);
    }

    void free(int seat, String order) {
        if (isReservedFor(seat, order)) {
            reservations.remove(seat);
        }
        tickets(seat).remove(order);
    }

    void issue(int seat, String order) {
        reservations.remove(seat);
        tickets(seat).add(order);
    }

    void charge(String order) {
        payments.put(order, PRICE);
    }

    void refund(String order) {
        payments.replace(order, 0);
    }

    List<String> tickets(int seat) {
        return tickets.computeIfAbsent(seat, key -> new ArrayList<>());
    }

    Map<String, Integer> payments() {
        return payments;
    }
}
