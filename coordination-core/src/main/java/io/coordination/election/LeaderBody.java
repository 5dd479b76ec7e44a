package io.coordination.election;

import org.jspecify.annotations.Nullable;

/** Work that runs only on the leader. */
@FunctionalInterface
public interface LeaderBody<T extends @Nullable Object, X extends Exception> {

    /** Runs on the calling thread, which is interrupted when this instance loses leadership or starts to step down. */
    T run(Leadership leadership) throws X, InterruptedException;
}
