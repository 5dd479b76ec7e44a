package io.coordination.redis;

import io.coordination.Internal;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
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
 * connection for renewals and one for everything else; with Jedis there is a pool. Connections are opened on demand.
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

    private static final boolean HAS_LETTUCE =
            ClassUtils.isPresent("io.lettuce.core.RedisClient", DedicatedRedisConnections.class.getClassLoader());

    private final RedisConnectionFactory factory;

    /** The factory to destroy on close, or null if the application's factory is used. */
    private final @Nullable DisposableBean ownFactory;

    private final boolean isImplicit;
    private final RedisDriver mainDriver;
    private final RedisDriver renewalDriver;
    private final ConnectionFactoryRestarter factoryRestarter;

    /** Creates connections with the settings of the application's factory. */
    public DedicatedRedisConnections(RedisConnectionFactory applicationFactory) {
        this(applicationFactory, JedisAccess.copy(applicationFactory), false);
    }

    private DedicatedRedisConnections(
            RedisConnectionFactory applicationFactory, @Nullable RedisConnectionFactory copy, boolean isImplicit) {
        this.isImplicit = isImplicit;
        this.factory = copy == null ? applicationFactory : copy;
        this.ownFactory = (DisposableBean) copy;
        this.factoryRestarter = new ConnectionFactoryRestarter(factory);
        this.mainDriver = newDriver();
        this.renewalDriver = newDriver();
    }

    /**
     * Keeps the connections available while the application shuts down. Call this method when the shutdown begins:
     * Spring then stops the application's factory, and only later waits for jobs that may hold leases. From this call
     * until {@link #close}, the factory is restarted whenever it is needed and has been stopped.
     */
    public void keepAvailable() {
        factoryRestarter.allowRestart();
    }

    /**
     * Adapts a factory for stores that accept any factory. Connections opened for a plain factory are closed together
     * with that factory.
     */
    static DedicatedRedisConnections of(RedisConnectionFactory factory) {
        return factory instanceof DedicatedRedisConnections dedicated
                ? dedicated
                : new DedicatedRedisConnections(factory, null, true);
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
        return HAS_LETTUCE && factory instanceof LettuceConnectionFactory lettuce && usesDefaultGetConnection(lettuce)
                ? new LettuceDriver(lettuce, factoryRestarter)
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
        factoryRestarter.close();
        if (ownFactory != null) {
            try {
                ownFactory.destroy();
            } catch (Exception e) {
                throw new IllegalStateException("Failed to close the Redis connections used for locks.", e);
            }
        }
    }

    @Override
    public RedisConnection getConnection() {
        factoryRestarter.startIfStopped();
        return factory.getConnection();
    }

    @Override
    public RedisClusterConnection getClusterConnection() {
        return factory.getClusterConnection();
    }

    @Override
    public RedisSentinelConnection getSentinelConnection() {
        return factory.getSentinelConnection();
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
