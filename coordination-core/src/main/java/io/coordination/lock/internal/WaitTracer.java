package io.coordination.lock.internal;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Traces the acquisitions that have to wait for another holder. Its methods must not block. */
@FunctionalInterface
public interface WaitTracer {

    /**
     * Called on the acquiring thread, unless the lock was granted or refused at once. Returns null if the acquisition
     * is not traced.
     */
    @Nullable
    Acquisition prepare(String lockName);

    /** An acquisition that may turn out to wait. */
    @FunctionalInterface
    interface Acquisition {

        /**
         * Called on any thread when the wait begins. Returns a consumer for its outcome: {@code acquired},
         * {@code busy}, {@code cancelled} or {@code failed}.
         */
        Consumer<String> onWaiting();
    }
}
