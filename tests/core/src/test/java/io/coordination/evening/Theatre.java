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

    private final boolean isFencingEnabled;
    private final Map<Resource, FencingToken> highestTokens = new HashMap<>();
    private final Map<Integer, Reservation> reservations = new LinkedHashMap<>();
    private final Map<Integer, List<String>> tickets = new LinkedHashMap<>();
    private final Map<String, Integer> payments = new LinkedHashMap<>();

    record Reservation(String order, long until) {}

    Theatre(boolean isFencingEnabled) {
        this.isFencingEnabled = isFencingEnabled;
    }

    void checkFencingToken(Lease lease) {
        FencingToken highestToken = highestTokens.getOrDefault(lease.resource(), lease.token());
        if (isFencingEnabled && highestToken.compareTo(lease.token()) > 0) {
            throw new StaleTokenException(lease.resource(), lease.token());
        }
        highestTokens.put(lease.resource(), lease.token());
    }

    boolean isFree(int seat) {
        return !reservations.containsKey(seat) && tickets(seat).isEmpty();
    }

    void reserve(int seat, String order, long until) {
        reservations.put(seat, new Reservation(order, until));
    }

    /** Returns the reservations whose buyer did not finish in time. */
    Map<Integer, Reservation> expiredReservations(long now) {
        Map<Integer, Reservation> expiredReservations = new LinkedHashMap<>(reservations);
        expiredReservations.values().removeIf(reservation -> reservation.until() > now);
        return expiredReservations;
    }

    boolean isReservedFor(int seat, String order) {
        Reservation reservation = reservations.get(seat);
        return reservation != null && reservation.order().equals(order);
    }

    void releaseSeat(int seat, String order) {
        if (isReservedFor(seat, order)) {
            reservations.remove(seat);
        }
        tickets(seat).remove(order);
    }

    void issueTicket(int seat, String order) {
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
