package io.coordination.test.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A {@link Wire} for each pair of processes, and each direction of dialing. Threads: any. */
public final class Wires implements AutoCloseable {

    private record Way(String from, String to) {}

    private final Map<Way, Wire> all = new HashMap<>();

    /**
     * A wire for each direction between each two nodes.
     *
     * @param ports where each node listens, by its name
     * @param free where the ports in between come from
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
     * {@return where a node dials another}
     *
     * @param from the name of the one that dials
     * @param to the name of the other one
     */
    public int port(String from, String to) {
        Wire wire = all.get(new Way(from, to));
        if (wire == null) {
            throw new IllegalArgumentException("There is no wire from " + from + " to " + to + ".");
        }
        return wire.port();
    }

    /**
     * Closes the links between two nodes, and each new one, until it is healed.
     *
     * @param one its name
     * @param other its name
     */
    public void cut(String one, String other) {
        between(one, other).forEach(Wire::cut);
    }

    /**
     * Nothing said by {@code from} reaches {@code to}; what is said the other way does.
     *
     * @param from who is not heard
     * @param to by whom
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
     * A black hole: nothing reaches the node, and nothing comes from it.
     *
     * @param node its name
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
