package io.coordination.redis;

import io.coordination.runtime.SanitizingLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Listens to one channel until it is ended, on one connection after another. A ping finds a connection that has gone silent. */
final class RedisSubscription {
    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /** Between two pings, and after a failure to subscribe. */
    private static final long PAUSE_SECONDS = 5;

    /** Completes when the first attempt has succeeded or failed. */
    final CompletableFuture<@Nullable Void> tried = new CompletableFuture<>();

    private final RedisDriver redis;
    private final String channel;
    private final Consumer<String> receiver;
    private final Consumer<String> warning;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile RedisDriver.@Nullable Listening listening;

    /** @param warning takes the first failure of each outage */
    RedisSubscription(RedisDriver redis, String channel, Consumer<String> receiver, Consumer<String> warning) {
        this.redis = redis;
        this.channel = channel;
        this.receiver = receiver;
        this.warning = warning;
    }

    RedisSubscription begin(String threadName) {
        Thread listener = new Thread(this::listen, threadName);
        listener.setDaemon(true);
        listener.start();
        return this;
    }

    void end() {
        ended.countDown();
        RedisDriver.Listening last = listening;
        if (last != null) {
            // Before the application closes its client
            last.close();
        }
    }

    private void listen() {
        boolean hasWarned = false;
        while (ended.getCount() > 0) {
            listening = null;
            try (RedisDriver.Listening opened = redis.listen(channel, this::receive)) {
                listening = opened;
                tried.complete(null);
                hasWarned = false;
                while (!endsWithinPause()) {
                    opened.ping();
                }
            } catch (RuntimeException e) {
                tried.complete(null);
                if (listening != null) {
                    log.debug("The connection that listens to {} is replaced", channel, e);
                    continue;
                }
                if (!hasWarned && ended.getCount() > 0) {
                    warning.accept(e.toString());
                    hasWarned = true;
                }
                if (endsWithinPause()) {
                    return;
                }
            }
        }
    }

    private boolean endsWithinPause() {
        try {
            return ended.await(PAUSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            ended.countDown();
            return true;
        }
    }

    private void receive(String text) {
        try {
            receiver.accept(text);
        } catch (RuntimeException e) {
            log.debug("A message of Redis cannot be read, and is dropped", e);
        }
    }
}
