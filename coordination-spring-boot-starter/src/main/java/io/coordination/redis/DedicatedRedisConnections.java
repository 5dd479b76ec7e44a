package io.coordination.redis;

import io.coordination.Internal;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.springframework.context.Lifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Dedicated connections for locks, separate from the application's connections, which may be busy or broken.
 * {@link RedisLeaseStore}, {@link RedisRegistry} and {@link RedisMailbox} share them. With Lettuce there is one
 * connection for renewals and one for everything else; with Jedis there is a pool. Connections are opened on demand, and follow the factory if it leads to another Redis.
 *
 * <p>The connections also stay outside the caller's transaction, in which Redis would not reply before the commit.
 * Spring Data Redis looks up a thread's connection by its factory, and no transaction holds a connection from this
 * factory.
 *
 * <p>Thread-safe.
 *
 * @hidden
 */
@Internal
public final class DedicatedRedisConnections implements RedisConnectionFactory, AutoCloseable {

    private final RedisConnectionFactory factory;
    private final FollowedFactory followed;
    private final boolean isImplicit;
    private final RedisDriver mainDriver;
    private final RedisDriver renewalDriver;
    final LongAdder droppedMessages = new LongAdder();

    /** Creates connections with the settings of the application's factory. */
    public DedicatedRedisConnections(RedisConnectionFactory applicationFactory) {
        this(applicationFactory, false);
    }

    private DedicatedRedisConnections(RedisConnectionFactory applicationFactory, boolean isImplicit) {
        this.isImplicit = isImplicit;
        this.factory = applicationFactory;
        this.followed = new FollowedFactory(factory, !isImplicit);
        this.mainDriver = newDriver();
        this.renewalDriver = newDriver();
    }

    /** Sets a listener that runs when the factory leads to another Redis, before that Redis is used. */
    public void onSwitch(Runnable listener) {
        followed.onSwitch(listener);
    }

    FactoryOrigin origin() {
        return followed.origin();
    }

    /**
     * Keeps the connections available while the application shuts down. Call this method when the shutdown begins:
     * Spring then stops the application's factory, and only later waits for jobs that may hold leases. From this call
     * until {@link #close}, the factory is restarted whenever it is needed and has been stopped.
     */
    public void keepAvailable() {
        followed.allowRestart();
    }

    /** Closes the separate pool, if there is one, until {@link #startPool} is called. */
    public void stopPool() {
        followed.findPool().ifPresent(Lifecycle::stop);
    }

    public void startPool() {
        followed.findPool().ifPresent(Lifecycle::start);
    }

    /**
     * Adapts a factory for stores that accept any factory. Connections opened for a plain factory are closed together
     * with that factory.
     */
    static DedicatedRedisConnections of(RedisConnectionFactory factory) {
        return factory instanceof DedicatedRedisConnections dedicated
                ? dedicated
                : new DedicatedRedisConnections(factory, true);
    }

    /**
     * Whether a store created these connections from a plain factory. Such a store blocks, and closes them.
     */
    boolean isImplicit() {
        return isImplicit;
    }

    RedisDriver mainDriver() {
        return mainDriver;
    }

    RedisDriver renewalDriver() {
        return renewalDriver;
    }

    /** Creates a driver, which the caller must close. */
    RedisDriver newDriver() {
        return FactoryOrigin.HAS_LETTUCE
                        && factory instanceof LettuceConnectionFactory lettuce
                        && usesDefaultGetConnection(lettuce)
                ? new LettuceDriver(lettuce, followed)
                : new TemplateDriver(this);
    }

    /** A subclass that overrides {@code getConnection} may connect to a different database than its native client. */
    private static boolean usesDefaultGetConnection(LettuceConnectionFactory factory) {
        return ClassUtils.getMethod(ClassUtils.getUserClass(factory), "getConnection")
                        .getDeclaringClass()
                == LettuceConnectionFactory.class;
    }

    @Override
    public void close() {
        mainDriver.close();
        renewalDriver.close();
        followed.close();
    }

    @Override
    public RedisConnection getConnection() {
        return followed.prepare().getConnection();
    }

    @Override
    public RedisClusterConnection getClusterConnection() {
        return followed.prepare().getClusterConnection();
    }

    @Override
    public RedisSentinelConnection getSentinelConnection() {
        return followed.prepare().getSentinelConnection();
    }

    @Override
    public boolean getConvertPipelineAndTxResults() {
        return factory.getConvertPipelineAndTxResults();
    }

    @Override
    public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException failure) {
        return factory.translateExceptionIfPossible(failure);
    }
}
