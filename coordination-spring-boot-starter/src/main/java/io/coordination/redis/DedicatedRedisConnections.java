package io.coordination.redis;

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
 * Connections for locks beside those of the application, which may be busy or dead. {@link RedisLeaseStore}, {@link RedisRegistry} and {@link RedisMailbox} share them: with Lettuce one for
 * renewals and one for all else, and with Jedis a pool. They are opened when needed.
 *
 * <p>They are also outside of the caller's transaction, in which Redis answers nothing before the commit: Spring Data Redis finds the connection of a thread by its factory, and no
 * transaction has one from this factory.
 *
 * <p>Threads: any. With Lettuce, its threads tell the lock manager of answers. So the manager's executor must not run blocking callbacks on the calling thread.
 */
public final class DedicatedRedisConnections implements RedisConnectionFactory, AutoCloseable {

    private static final boolean HAS_LETTUCE =
            ClassUtils.isPresent("io.lettuce.core.RedisClient", DedicatedRedisConnections.class.getClassLoader());

    private final RedisConnectionFactory factory;

    /** Null if the factory is the application's. */
    private final @Nullable DisposableBean ownFactory;

    private final boolean isImplicit;
    private final RedisDriver calls;
    private final RedisDriver renewals;
    private final FactoryRestart restart;

    /** Takes the settings of the application's factory. */
    public DedicatedRedisConnections(RedisConnectionFactory application) {
        this(application, JedisAccess.copy(application), false);
    }

    private DedicatedRedisConnections(
            RedisConnectionFactory application, @Nullable RedisConnectionFactory copy, boolean isImplicit) {
        this.isImplicit = isImplicit;
        this.factory = copy == null ? application : copy;
        this.ownFactory = (DisposableBean) copy;
        this.restart = new FactoryRestart(factory);
        this.calls = newDriver();
        this.renewals = newDriver();
    }

    /**
     * Call this when the application begins to close. Spring then stops the application's factory, and later waits for jobs that may hold leases. So
     * from now on, a call that finds the factory stopped starts it again, until {@link #close}.
     */
    public void keepAvailable() {
        restart.allow();
    }

    /** For stores that may be given any factory. Connections that are opened for a plain one end with it. */
    static DedicatedRedisConnections of(RedisConnectionFactory factory) {
        return factory instanceof DedicatedRedisConnections dedicated
                ? dedicated
                : new DedicatedRedisConnections(factory, null, true);
    }

    /** Whether a store has made these from a plain factory. Callbacks of its user may block, so they must stay off the threads of the client. */
    boolean isImplicit() {
        return isImplicit;
    }

    RedisDriver calls() {
        return calls;
    }

    RedisDriver renewals() {
        return renewals;
    }

    /** The caller closes it. */
    RedisDriver newDriver() {
        return HAS_LETTUCE && factory instanceof LettuceConnectionFactory lettuce && connectsAsUsual(lettuce)
                ? new LettuceDriver(lettuce, restart)
                : new TemplateDriver(this);
    }

    /** A subclass may lead to another database than its client does. */
    private static boolean connectsAsUsual(LettuceConnectionFactory factory) {
        return ClassUtils.getMethod(ClassUtils.getUserClass(factory), "getConnection")
                        .getDeclaringClass()
                == LettuceConnectionFactory.class;
    }

    @Override
    public void close() {
        calls.close();
        renewals.close();
        restart.close();
        if (ownFactory != null) {
            try {
                ownFactory.destroy();
            } catch (Exception e) {
                throw new IllegalStateException("The connections of the locks to Redis could not be closed.", e);
            }
        }
    }

    @Override
    public RedisConnection getConnection() {
        restart.startIfStopped();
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
