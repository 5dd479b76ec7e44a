package io.coordination.lock.internal;

import java.util.Collection;

/** Stands for the connections that one waiting thread keeps. Thread-safe and non-blocking. */
public interface PoolCheck {

    /**
     * Whether others wait for a pool of this thread, and can only get a connection if a waiting thread gives one up.
     *
     * @param waiting the checks of all waiting threads, including this one
     */
    boolean isExhaustedBy(Collection<PoolCheck> waiting);
}
