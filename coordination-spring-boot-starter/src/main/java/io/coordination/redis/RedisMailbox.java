package io.coordination.redis;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.coordination.Internal;
import io.coordination.discovery.Mailbox;
import io.coordination.redis.RedisDriver.Invocation;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import io.coordination.runtime.internal.Futures;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Transports packets over Redis channels, with one channel for each instance. The mailbox listens from its first use on, while the application is running.
 *
 * @hidden
 */
@Internal
public final class RedisMailbox implements Mailbox, SmartLifecycle {
    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");
    private static final Script SEND = Script.read("send");

    private final String address = new SecureNonces().hex();
    private final DedicatedRedisConnections redis;
    private final String prefix;
    private volatile Consumer<String> receiver = text -> {};
    // Guarded by this object
    private @Nullable RedisSubscription subscription;
    private boolean isUsed;
    private boolean isRunning;

    /** Creates a mailbox that uses the same prefix as the store. */
    public RedisMailbox(RedisConnectionFactory connections, String prefix) {
        this.redis = DedicatedRedisConnections.of(connections);
        this.prefix = prefix + ":mailbox:";
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void open(Consumer<String> packetReceiver) {
        receiver = packetReceiver;
        use();
    }

    /** Returns the subscription, or null while the mailbox is stopped. */
    private synchronized @Nullable RedisSubscription use() {
        isUsed = true;
        if (isRunning && subscription == null) {
            subscription = subscribe();
        }
        return subscription;
    }

    @Override
    public void send(List<Packet> packets) {
        RedisSubscription current = use();
        if (current == null) {
            throw new IllegalStateException("The application has been stopped.");
        }
        // A response that arrives before the subscription is active would be lost
        current.firstAttempt.join();
        // A cluster routes all packets for one channel to one server, which preserves their order
        List<Invocation> invocations =
                packets.stream().collect(groupingBy(Packet::to, mapping(Packet::text, toList()))).entrySet().stream()
                        .map(texts -> new Invocation(List.of(prefix + texts.getKey()), texts.getValue()))
                        .toList();
        redis.mainDriver().run(SEND, invocations).forEach(Futures::join);
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        if (isUsed) {
            use();
        }
    }

    private RedisSubscription subscribe() {
        return new RedisSubscription(
                        redis,
                        prefix + address,
                        text -> receiver.accept(text),
                        isActive -> {},
                        failure -> log.info(
                                "Messages cannot currently be sent through Redis; direct links are not"
                                        + " affected: {}",
                                failure))
                .start("coordination-mailbox");
    }

    @Override
    public void stop() {
        RedisSubscription current;
        synchronized (this) {
            isRunning = false;
            current = subscription;
            subscription = null;
        }
        if (current != null) {
            current.stop();
            current.firstAttempt.complete(null);
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }

    /** Starts right after the connection factory. */
    @Override
    public int getPhase() {
        return 1;
    }
}
