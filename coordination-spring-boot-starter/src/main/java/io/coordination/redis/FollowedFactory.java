package io.coordination.redis;

import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Futures;
import io.coordination.runtime.internal.Mutex;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.Lifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** The application's connection factory, which may lead to another Redis from some point on. Thread-safe. */
final class FollowedFactory implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /**
     * @param address null if the factory is of an unknown kind
     * @param copy a factory with a pool of its own, or null if the application's factory is used
     */
    private record Route(
            FactoryOrigin origin,
            @Nullable String address,
            @Nullable RedisConnectionFactory copy) {}

    private final RedisConnectionFactory factory;
    private final boolean usesOwnPool;
    private final Executor workers = Workers.onDemand("coordination-redis-connect");
    private final Mutex switchLock = new Mutex();
    private final Mutex startLock = new Mutex();
    private volatile Route route;
    private volatile Runnable onSwitch = () -> {};
    private volatile boolean isRestartAllowed;
    private volatile boolean hasRestarted;

    /** @param usesOwnPool whether to copy a Jedis factory, so that the connections come from a separate pool */
    FollowedFactory(RedisConnectionFactory factory, boolean usesOwnPool) {
        this.factory = factory;
        this.usesOwnPool = usesOwnPool;
        this.route = routeTo(origin());
    }

    private Route routeTo(FactoryOrigin origin) {
        return new Route(origin, origin.address(), usesOwnPool ? JedisAccess.copy(factory) : null);
    }

    void onSwitch(Runnable listener) {
        onSwitch = listener;
    }

    Optional<Lifecycle> findPool() {
        return route.copy() instanceof Lifecycle pool ? Optional.of(pool) : Optional.empty();
    }

    /**
     * Until this call, a stopped factory is not restarted, because the context may be paused rather than shutting down.
     */
    void allowRestart() {
        isRestartAllowed = true;
    }

    /** Returns the origin for a thread without thread-locals, because a proxy may select the factory of a tenant. */
    FactoryOrigin origin() {
        return factory instanceof Advised
                ? Futures.join(CompletableFuture.supplyAsync(() -> FactoryOrigin.of(factory), workers))
                : FactoryOrigin.of(factory);
    }

    /** Whether connections that were opened under this origin must be replaced. */
    boolean isReplaced(FactoryOrigin known) {
        return !known.equals(FactoryOrigin.of(factory)) && !known.equals(origin());
    }

    /** Returns the factory that is to open the next connection. May block while that factory starts. */
    RedisConnectionFactory prepare() {
        if (route.copy() == null) {
            startIfStopped();
        }
        if (isReplaced(route.origin())) {
            follow();
        }
        return Objects.requireNonNullElse(route.copy(), factory);
    }

    /**
     * Restarts a factory that Spring has stopped during application shutdown. Copying the factory would not work,
     * because subclasses and static replica lists cannot be copied.
     */
    private void startIfStopped() {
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

    private void follow() {
        switchLock.run(() -> {
            Route previous = route;
            FactoryOrigin present = origin();
            if (!previous.origin().equals(present)) {
                // Until the listener has returned, other callers wait for the lock
                if (!Objects.equals(previous.address(), present.address())) {
                    onSwitch.run();
                }
                route = routeTo(present);
                destroyCopy(previous);
            }
        });
    }

    @Override
    public void close() {
        isRestartAllowed = false;
        // Spring destroys only the factories that it created
        if (hasRestarted && factory instanceof Lifecycle lifecycle && lifecycle.isRunning()) {
            lifecycle.stop();
        }
        destroyCopy(route);
    }

    private static void destroyCopy(Route former) {
        if (former.copy() instanceof DisposableBean copy) {
            try {
                copy.destroy();
            } catch (Exception e) {
                throw new IllegalStateException("Failed to close the Redis connections used for locks.", e);
            }
        }
    }
}
