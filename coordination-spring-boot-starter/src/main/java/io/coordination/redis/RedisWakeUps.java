package io.coordination.redis;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.WakeUps;
import io.coordination.runtime.SanitizingLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Receives the wake-ups that Redis publishes when a lock is released or requested. Uses a single subscription
 * connection, which is replaced when it breaks or stops responding, and when a paused context resumes. Losing a message
 * only delays waiters.
 *
 * @hidden
 */
@Internal
public final class RedisWakeUps implements WakeUps, SmartLifecycle, AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final SharedWakeUps wakeUps;
    private final DedicatedRedisConnections redis;
    private final String channel;
    // Guarded by this object
    private @Nullable RedisSubscription subscription;
    private boolean isWanted;
    private boolean isRunning = true;

    /**
     * Creates an instance and starts listening.
     *
     * @param prefix the key prefix of the store
     * @param self the id of this process
     */
    public RedisWakeUps(RedisConnectionFactory connections, String prefix, ProcessId self) {
        this(DedicatedRedisConnections.of(connections), RedisLeaseStore.wakeUpChannel(prefix), self);
        Object unused = startListening();
    }

    private RedisWakeUps(DedicatedRedisConnections redis, String channel, ProcessId self) {
        this.wakeUps = new SharedWakeUps(self, text -> {});
        wakeUps.setReceiving(false);
        this.redis = redis;
        this.channel = channel;
    }

    /** Creates an instance that receives nothing until {@link #startListening} is called. */
    public static RedisWakeUps idle(RedisConnectionFactory connections, String prefix, ProcessId self) {
        return new RedisWakeUps(DedicatedRedisConnections.of(connections), RedisLeaseStore.wakeUpChannel(prefix), self);
    }

    /** {@return the wake-ups to pass to the lock manager} */
    public SharedWakeUps wakeUps() {
        return wakeUps;
    }

    /** {@return how many wake-ups and packets of the mailbox were dropped, because too many were waiting} */
    public long droppedMessages() {
        return redis.droppedMessages.sum();
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        return wakeUps.subscribe(listener);
    }

    /** Listens while this bean is running. The returned stage completes after the first attempt to subscribe. */
    public CompletionStage<?> startListening() {
        return update(() -> isWanted = true);
    }

    public void stopListening() {
        Object unused = update(() -> isWanted = false);
    }

    @Override
    public void start() {
        Object unused = update(() -> isRunning = true);
    }

    @Override
    public void stop() {
        Object unused = update(() -> isRunning = false);
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }

    private CompletionStage<?> update(Runnable change) {
        RedisSubscription ended;
        synchronized (this) {
            change.run();
            if (isWanted && isRunning) {
                if (subscription == null) {
                    subscription = subscribe();
                }
                return subscription.firstAttempt;
            }
            ended = subscription;
            subscription = null;
            wakeUps.setReceiving(false);
        }
        if (ended != null) {
            ended.stop();
        }
        return CompletableFuture.completedFuture(true);
    }

    private RedisSubscription subscribe() {
        return new RedisSubscription(
                        redis,
                        channel,
                        wakeUps::received,
                        wakeUps::setReceiving,
                        failure -> log.warn(
                                "Wake-ups from Redis are currently unavailable. Waiters poll for their locks: {}",
                                failure))
                .start("coordination-wake-ups");
    }

    @Override
    public void close() {
        stop();
    }
}
