package io.coordination.test.network;

import java.util.HashMap;
import java.util.Map;

/** One TCP proxy ({@link Wire}) for each ordered pair of instances. Thread-safe. */
public final class Wires implements AutoCloseable {

    private record Route(String from, String to) {}

    private final Map<Route, Wire> wires = new HashMap<>();

    /**
     * Creates a wire in each direction between every two instances.
     *
     * @param ports the port on which each instance listens, by name
     * @param freePorts the source of the proxies' ports
     */
    public Wires(Map<String, Integer> ports, Ports freePorts) {
        ports.keySet()
                .forEach(from -> ports.forEach((to, port) -> {
                    if (!from.equals(to)) {
                        wires.put(new Route(from, to), new Wire(freePorts.next(), port));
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
        Wire wire = wires.get(new Route(from, to));
        if (wire == null) {
            throw new IllegalArgumentException("There is no wire from " + from + " to " + to + ".");
        }
        return wire.port();
    }

    /** Closes the links between two instances, and any new ones until {@link #heal} is called. */
    public void cut(String first, String second) {
        wires.forEach((route, wire) -> {
            if (route.equals(new Route(first, second)) || route.equals(new Route(second, first))) {
                wire.cut();
            }
        });
    }

    /** Holds back all traffic from {@code from} to {@code to}. Traffic in the other direction still flows. */
    public void silence(String from, String to) {
        wires.forEach((route, wire) -> {
            if (route.equals(new Route(from, to))) {
                wire.silence(true, false);
            } else if (route.equals(new Route(to, from))) {
                wire.silence(false, true);
            }
        });
    }

    /** Holds back all traffic to and from an instance, like a black hole. */
    public void silence(String node) {
        wires.forEach((route, wire) -> {
            if (route.from().equals(node) || route.to().equals(node)) {
                wire.silence(true, true);
            }
        });
    }

    /** Ends all faults. Data that was held back arrives now. */
    public void heal() {
        wires.values().forEach(Wire::heal);
    }

    @Override
    public void close() {
        wires.values().forEach(Wire::close);
    }
}
