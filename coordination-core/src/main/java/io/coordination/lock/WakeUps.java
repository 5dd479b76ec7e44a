package io.coordination.lock;

import java.util.function.Consumer;

/**
 * Hints that a resource may be free or, for its holder, that other processes are waiting for it. Correctness does not
 * depend on them: a lost hint only delays waiters, and a false hint costs one attempt.
 *
 * <p>Listeners may be called on any thread and must not block. Hints may be lost, delayed, duplicated or reordered.
 */
public interface WakeUps {

    /** Calls {@code listener} with each resource that may be free, until the subscription is closed. */
    Subscription subscribe(Consumer<? super Resource> listener);

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
