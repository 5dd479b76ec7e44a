package io.coordination.redis;

import io.coordination.runtime.internal.Mutex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.Lifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Restarts a connection factory that Spring has stopped during application shutdown. Copying the factory would not
 * work, because subclasses and static replica lists cannot be copied. Thread-safe.
 */
final class ConnectionFactoryRestarter implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final RedisConnectionFactory factory;
    private final Mutex startLock = new Mutex();
    private volatile boolean isRestartAllowed;
    private volatile boolean hasRestarted;

    ConnectionFactoryRestarter(RedisConnectionFactory factory) {
        this.factory = factory;
    }

    /**
     * Allows restarts. Until then, a stopped factory is not restarted, because the context may be paused rather than
     * shutting down.
     */
    void allowRestart() {
        isRestartAllowed = true;
    }

    /** Restarts the factory if necessary. May block while connecting. */
    void startIfStopped() {
        if (!isRestartAllowed || !(factory instanceof Lifecycle lifecycle)) {
            return;
        }
        startLock.run(() -> {
            if (isRestartAllowed && !lifecycle.isRunning()) {
                log.debug("Restarting the Redis connection factory because locks need it during shutdown");
                hasRestarted = true;
                lifecycle.start();
            }
        });
    }

    /** Stops the factory if it was restarted, because Spring destroys only the factories that it created. */
    @Override
    public void close() {
        isRestartAllowed = false;
        if (hasRestarted && factory instanceof Lifecycle lifecycle && lifecycle.isRunning()) {
            lifecycle.stop();
        }
    }
}
