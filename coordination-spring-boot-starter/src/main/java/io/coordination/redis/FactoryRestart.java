package io.coordination.redis;

import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.Lifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Starts a connection factory again that Spring has stopped while the application closes. A copy of the factory cannot do this job, as subclasses and
 * fixed lists of replicas cannot be copied. Safe for any thread.
 */
final class FactoryRestart implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final RedisConnectionFactory factory;
    private final ReentrantLock starting = new ReentrantLock();
    private volatile boolean isAllowed;
    private volatile boolean hasStarted;

    FactoryRestart(RedisConnectionFactory factory) {
        this.factory = factory;
    }

    /** Before this call, a stopped factory stays stopped: its application is only paused. */
    void allow() {
        isAllowed = true;
    }

    /** May block as long as it takes to connect. */
    void startIfStopped() {
        if (!isAllowed || !(factory instanceof Lifecycle lifecycle)) {
            return;
        }
        starting.lock();
        try {
            if (isAllowed && !lifecycle.isRunning()) {
                log.debug(
                        "The connection factory of Redis is started again, as locks need it while the application closes");
                hasStarted = true;
                lifecycle.start();
            }
        } finally {
            starting.unlock();
        }
    }

    /** Stops the factory again. Spring destroys only the factories that it has created. */
    @Override
    public void close() {
        isAllowed = false;
        if (hasStarted && factory instanceof Lifecycle lifecycle && lifecycle.isRunning()) {
            lifecycle.stop();
        }
    }
}
