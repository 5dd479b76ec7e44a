package io.coordination.benchmarks.stores;

import java.io.IOException;
import java.io.InputStream;

/** Reads the requests that a relay passes on to a server. */
@FunctionalInterface
public interface Tap {

    /** Reads the requests of one connection to their end. Each connection has a thread of its own. */
    void read(InputStream requests) throws IOException;
}
