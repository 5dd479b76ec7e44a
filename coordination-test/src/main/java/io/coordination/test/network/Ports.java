package io.coordination.test.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Hands out free ports, each only once. They are below Linux's ephemeral range, so the port of an instance stays free
 * while the instance is down. Each process has its own range.
 */
public final class Ports {

    private static final int FIRST = 20_000;
    private static final int LAST = 32_000;
    private static final int RANGE = 200;

    /**
     * Listens on the first port of the range until the process ends, which signals to other processes that the range is
     * taken.
     */
    private static final ServerSocket CLAIM = claim();

    private int next;

    /**
     * Creates a sequence of ports.
     *
     * @param start the offset at which to start in this process's range
     */
    public Ports(long start) {
        next = (int) Math.floorMod(start, (long) RANGE);
    }

    /** {@return a port that is currently free} */
    public int next() {
        for (int tried = 1; tried < RANGE; tried++) {
            next = next % (RANGE - 1) + 1;
            try (ServerSocket socket = listen(CLAIM.getLocalPort() + next)) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                continue;
            }
        }
        throw new IllegalStateException("No port from " + (CLAIM.getLocalPort() + 1) + " to "
                + (CLAIM.getLocalPort() + RANGE - 1) + " is free.");
    }

    private static ServerSocket claim() {
        for (int first = FIRST; first < LAST; first += RANGE) {
            try {
                return listen(first);
            } catch (IOException taken) {
                continue;
            }
        }
        throw new IllegalStateException("Other processes have taken all ports from " + FIRST + " to " + LAST + ".");
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
