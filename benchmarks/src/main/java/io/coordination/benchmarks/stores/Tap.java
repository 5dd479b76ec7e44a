package io.coordination.benchmarks.stores;

import java.io.IOException;
import java.io.InputStream;

/** Reads the requests that a relay passes on to a server. */
@FunctionalInterface
public interface Tap {

    /** Reads all requests of one connection. Each connection has its own thread. */
    void read(InputStream requests) throws IOException;
}
