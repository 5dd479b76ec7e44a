package io.coordination.test.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One {@link Wire} for each pair of processes and each direction of connecting. Thread-safe. */
public final class Wires implements AutoCloseable {

    private record Way(String from, String to) {}

    private final Map<Way, Wire> all = new HashMap<>();

    /**
     * Creates a wire in each direction between every two instances.
     *
     * @param ports the port on which each instance listens, by name
     * @param free the source of the proxies' ports
     */
    public Wires(Map<String, Integer> ports, Ports free) {
        ports.keySet()
                .forEach(from -> ports.forEach((to, port) -> {
                    if (!from.equals(to)) {
                        all.put(new Way(from, to), new Wire(free.next(), port));
                    }
                }));
    }

    /**
     * {@return the port through which one instance connects to another}
     *
     * @param from the name of the connecting instance
     * @param to the name of the target instance
     */
    public int port(String from, String to) {
        Wire wire = all.get(new Way(from, to));
        if (wire == null) {
            throw new IllegalArgumentException("There is no wire from " + from + " to " + to + ".");
        }
        return wire.port();
    }

    /**
     * Closes the links between two instances, and any new ones until {@link #heal} is called.
     *
     * @param one the name of one instance
     * @param other the name of the other instance
     */
    public void cut(String one, String other) {
        between(one, other).forEach(Wire::cut);
    }

    /**
     * Holds back all traffic from {@code from} to {@code to}. Traffic in the other direction still flows.
     *
     * @param from the name of the sending instance
     * @param to the name of the receiving instance
     */
    public void silence(String from, String to) {
        all.forEach((way, wire) -> {
            if (way.equals(new Way(from, to))) {
                wire.silence(true, false);
            } else if (way.equals(new Way(to, from))) {
                wire.silence(false, true);
            }
        });
    }

    /**
     * Holds back all traffic to and from an instance, like a black hole.
     *
     * @param node the name of the instance
     */
    public void silence(String node) {
        all.forEach((way, wire) -> {
            if (way.from().equals(node) || way.to().equals(node)) {
                wire.silence(true, true);
            }
        });
    }

    /** Ends all faults. Data that was held back arrives now. */
    public void heal() {
        all.values().forEach(Wire::heal);
    }

    @Override
    public void close() {
        all.values().forEach(Wire::close);
    }

    private List<Wire> between(String one, String other) {
        List<Wire> between = new ArrayList<>();
        all.forEach((way, wire) -> {
            if (way.equals(new Way(one, other)) || way.equals(new Way(other, one))) {
                between.add(wire);
            }
        });
        return between;
    }
}
