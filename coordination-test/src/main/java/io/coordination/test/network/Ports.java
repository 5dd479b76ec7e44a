package io.coordination.test.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Hands out free ports, each only once. They are below Linux's ephemeral range, so the port of an instance stays free
 * while the instance is down. Each process has its own range.
 */
public final class Ports {

    private static final int MIN_PORT = 20_000;
    private static final int MAX_PORT = 32_000;
    private static final int RANGE_SIZE = 200;

    /**
     * Listens on the first port of the range until the process ends, which signals to other processes that the range is
     * taken.
     */
    private static final ServerSocket RANGE_MARKER = claimRange();

    private int next;

    /**
     * Creates a sequence of ports.
     *
     * @param start the offset at which to start in this process's range
     */
    public Ports(long start) {
        next = (int) Math.floorMod(start, (long) RANGE_SIZE);
    }

    /** {@return a port that is currently free} */
    public int next() {
        for (int tried = 1; tried < RANGE_SIZE; tried++) {
            next = next % (RANGE_SIZE - 1) + 1;
            try (ServerSocket socket = listen(RANGE_MARKER.getLocalPort() + next)) {
                return socket.getLocalPort();
            } catch (IOException portInUse) {
                continue;
            }
        }
        throw new IllegalStateException("No port from " + (RANGE_MARKER.getLocalPort() + 1) + " to "
                + (RANGE_MARKER.getLocalPort() + RANGE_SIZE - 1) + " is free.");
    }

    private static ServerSocket claimRange() {
        for (int first = MIN_PORT; first < MAX_PORT; first += RANGE_SIZE) {
            try {
                return listen(first);
            } catch (IOException portInUse) {
                continue;
            }
        }
        throw new IllegalStateException(
                "Other processes have taken all ports from " + MIN_PORT + " to " + MAX_PORT + ".");
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
