package io.coordination.redis;

import io.coordination.Internal;
import io.coordination.discovery.Mailbox;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Transports packets over Redis channels, with one channel for each instance. The mailbox listens while the application
 * is running.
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
    private volatile @Nullable RedisSubscription subscription;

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
    }

    @Override
    public void send(List<Packet> packets) {
        RedisSubscription current = subscription;
        if (current == null) {
            throw new IllegalStateException("The application has been stopped.");
        }
        // A response that arrives before the subscription is active would be lost
        current.firstAttempt.join();
        // The key is never written. In a cluster it routes all packets to one server, which preserves their order
        redis.mainDriver()
                .call(
                        SEND,
                        List.of(prefix + address),
                        packets.stream()
                                .flatMap(packet -> Stream.of(prefix + packet.to(), packet.text()))
                                .toArray(String[]::new));
    }

    @Override
    public void start() {
        subscription = new RedisSubscription(
                        redis,
                        prefix + address,
                        text -> receiver.accept(text),
                        failure -> log.info(
                                "Messages cannot currently be sent through Redis; direct links are not"
                                        + " affected: {}",
                                failure))
                .start("coordination-mailbox");
    }

    @Override
    public void stop() {
        RedisSubscription current = subscription;
        subscription = null;
        if (current != null) {
            current.stop();
            current.firstAttempt.complete(null);
        }
    }

    @Override
    public boolean isRunning() {
        return subscription != null;
    }

    /** Starts right after the connection factory. */
    @Override
    public int getPhase() {
        return 1;
    }
}
