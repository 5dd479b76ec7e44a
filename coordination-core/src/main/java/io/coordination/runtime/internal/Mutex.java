package io.coordination.runtime.internal;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link ReentrantLock} that runs blocks of code. */
public final class Mutex extends ReentrantLock {

    private static final long serialVersionUID = 1L;

    public <T extends @Nullable Object> T call(Supplier<T> block) {
        lock();
        try {
            return block.get();
        } finally {
            unlock();
        }
    }

    public void run(Runnable block) {
        lock();
        try {
            block.run();
        } finally {
            unlock();
        }
    }
}
