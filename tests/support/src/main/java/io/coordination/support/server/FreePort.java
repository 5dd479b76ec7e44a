package io.coordination.support.server;

import io.coordination.test.network.Ports;

/** Hands out local ports to this JVM, each only once, so that a restarting instance finds its port free. */
public final class FreePort {

    private static final Ports PORTS = new Ports(ProcessHandle.current().pid());

    private FreePort() {}

    public static synchronized int find() {
        return PORTS.next();
    }
}
