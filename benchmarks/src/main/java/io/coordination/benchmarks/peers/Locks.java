package io.coordination.benchmarks.peers;

import java.io.Closeable;

/** A lock implementation shared by {@link #INSTANCES} application instances. */
interface Locks extends Closeable {

    int INSTANCES = 3;

    /** Creates a client on the instance with the given zero-based index. */
    Client client(int instance) throws Exception;

    /** Acquires and releases locks. Used by one thread at a time. */
    interface Client {

        /** Acquires the lock, waiting as long as necessary. */
        void acquire(String name) throws Exception;

        /** Releases the most recently acquired lock. Must be called on the acquiring thread. */
        void release() throws Exception;
    }
}
