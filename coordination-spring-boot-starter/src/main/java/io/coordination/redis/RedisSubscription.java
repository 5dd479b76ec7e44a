package io.coordination.redis;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.connection.Message;
import org.springframework.data.redis.connection.MessageListener;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.SubscriptionListener;

/** Listens to one channel until it is ended, on one connection after another. */
final class RedisSubscription implements Runnable, MessageListener, SubscriptionListener {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final long PAUSE = TimeUnit.SECONDS.toNanos(5);

    /** Completes when the first attempt has succeeded or failed. */
    final CompletableFuture<@Nullable Void> tried = new CompletableFuture<>();

    private final RedisConnectionFactory connections;
    private final byte[] channel;
    private final Consumer<String> receiver;
    private final Consumer<String> warning;

    private volatile @Nullable RedisConnection connection;
    private volatile @Nullable Thread thread;
    private volatile boolean isOver;

    /** @param warning takes the first failure of each outage */
    RedisSubscription(
            RedisConnectionFactory connections, String channel, Consumer<String> receiver, Consumer<String> warning) {
        this.connections = connections;
        this.channel = channel.getBytes(StandardCharsets.UTF_8);
        this.receiver = receiver;
        this.warning = warning;
    }

    RedisSubscription begin(String threadName) {
        Thread listener = new Thread(this, threadName);
        listener.setDaemon(true);
        listener.start();
        return this;
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        boolean isSaid = false;
        while (!isOver) {
            try (RedisConnection opened = connections.getConnection()) {
                connection = opened;
                opened.subscribe(this, channel);
                isSaid = false;
                // Jedis returns when the subscription has ended. Lettuce returns at once, and subscribes again by
                // itself after its connection was cut.
                while (!isOver && opened.isSubscribed()) {
                    LockSupport.park(this);
                }
            } catch (RuntimeException e) {
                tried.complete(null);
                if (!isSaid && !isOver) {
                    warning.accept(e.toString());
                    isSaid = true;
                }
                if (!isOver) {
                    LockSupport.parkNanos(PAUSE);
                }
            } finally {
                connection = null;
            }
        }
    }

    void end() {
        isOver = true;
        unsubscribe();
        LockSupport.unpark(thread);
    }

    /** The subscription may begin after {@link #end}. Jedis calls this on the listening thread. Lettuce calls it on its own, which must not wait for itself. */
    @Override
    public void onChannelSubscribed(byte[] subscribed, long count) {
        tried.complete(null);
        if (isOver && Thread.currentThread() == thread) {
            unsubscribe();
        } else if (isOver) {
            LockSupport.unpark(thread);
        }
    }

    @Override
    public void onMessage(Message message, byte @Nullable [] pattern) {
        try {
            receiver.accept(new String(message.getBody(), StandardCharsets.UTF_8));
        } catch (RuntimeException e) {
            log.debug("A message of Redis cannot be read, and is dropped", e);
        }
    }

    private void unsubscribe() {
        RedisConnection open = connection;
        try {
            var subscription = open == null ? null : open.getSubscription();
            if (subscription != null) {
                subscription.close();
            }
        } catch (RuntimeException e) {
            log.debug("Unsubscribing from Redis failed", e);
        }
    }
}
