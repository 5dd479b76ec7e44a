package io.coordination.redis;

import io.coordination.discovery.Mailbox;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.WarningLimit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Listens to one channel until stopped, reconnecting as needed. Periodic pings detect an unresponsive connection. */
final class RedisSubscription {
    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /** The delay between two pings, and after a failed attempt to subscribe. */
    private static final long DELAY_SECONDS = 5;

    /** Completes when the first attempt has succeeded or failed. */
    final CompletableFuture<@Nullable Void> firstAttempt = new CompletableFuture<>();

    /** Beyond this limit, messages are dropped, which their receivers must tolerate anyway. */
    private static final int MAX_QUEUED_MESSAGES = 10_000;

    /** Takes messages off the client's event loop, because receivers call observers, which may use Redis. */
    private final ExecutorService dispatcher = Workers.atMost(1, MAX_QUEUED_MESSAGES, "coordination-redis-messages");

    private final DedicatedRedisConnections connections;
    private final String channel;
    private final Consumer<String> receiver;
    private final Consumer<Boolean> statusListener;
    private final Consumer<String> failureListener;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile RedisDriver.@Nullable ChannelSubscription activeSubscription;

    /**
     * @param statusListener is told whether the subscription is active, until it is stopped
     * @param failureListener receives the first failure of each outage
     */
    RedisSubscription(
            DedicatedRedisConnections connections,
            String channel,
            Consumer<String> receiver,
            Consumer<Boolean> statusListener,
            Consumer<String> failureListener) {
        this.connections = connections;
        this.channel = channel;
        this.receiver = receiver;
        this.statusListener = statusListener;
        this.failureListener = failureListener;
    }

    RedisSubscription start(String threadName) {
        Workers.newThread(threadName, this::listen).start();
        return this;
    }

    void stop() {
        stopped.countDown();
        dispatcher.shutdown();
        RedisDriver.ChannelSubscription current = activeSubscription;
        if (current != null) {
            // Close the subscription before the application closes its client
            current.close();
        }
    }

    private void listen() {
        WarningLimit warning = new WarningLimit();
        while (stopped.getCount() > 0) {
            activeSubscription = null;
            try {
                FactoryOrigin origin = connections.origin();
                try (RedisDriver.ChannelSubscription opened =
                        connections.mainDriver().listen(channel, this::receive)) {
                    activeSubscription = opened;
                    onAttempt(true);
                    warning.reset();
                    while (!awaitStop() && origin.equals(connections.origin())) {
                        opened.ping();
                    }
                }
            } catch (RuntimeException e) {
                onAttempt(false);
                if (activeSubscription != null) {
                    log.debug("Replacing the connection that is subscribed to {}", channel, e);
                    continue;
                }
                if (stopped.getCount() > 0 && warning.once()) {
                    failureListener.accept(e.toString());
                }
                if (awaitStop()) {
                    return;
                }
            }
        }
    }

    private void onAttempt(boolean isActive) {
        if (stopped.getCount() > 0) {
            statusListener.accept(isActive);
        }
        firstAttempt.complete(null);
    }

    private boolean awaitStop() {
        try {
            return stopped.await(DELAY_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            stopped.countDown();
            return true;
        }
    }

    /** Drops oversized messages, because Redis delivers any length. */
    private void receive(String text) {
        try {
            if (text.length() <= Mailbox.Packet.MAXIMUM_LENGTH) {
                dispatcher.execute(() -> dispatch(text));
            }
        } catch (RejectedExecutionException full) {
            connections.droppedMessages.increment();
            log.debug("Dropping a message of {}, because too many are waiting", channel);
        }
    }

    private void dispatch(String text) {
        try {
            receiver.accept(text);
        } catch (RuntimeException e) {
            log.debug("Dropping an unreadable Redis message", e);
        }
    }
}
