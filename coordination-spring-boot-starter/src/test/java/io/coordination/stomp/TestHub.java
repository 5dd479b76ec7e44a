package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import java.net.InetAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.boot.ssl.SslBundle;

/**
 * A real {@link Hub} (the WebSocket server for links) on the loopback interface that attaches a {@link TestEndpoint} to
 * each accepted connection.
 */
final class TestHub implements AutoCloseable {

    final Queue<Cause> refusals = new ConcurrentLinkedQueue<>();
    final BlockingQueue<TestEndpoint> endpoints = new LinkedBlockingQueue<>();
    final StompTransport transport;

    private final boolean secure;

    TestHub(Supplier<TestEndpoint> endpointFactory, SslBundle tls) {
        this.secure = tls != null;
        this.transport = new StompTransport(
                new StompTransport.Settings(0, InetAddress.getLoopbackAddress(), tls),
                (cause, reason, remote) -> refusals.add(cause));
        transport.listen(() -> {
            TestEndpoint accepted = endpointFactory.get();
            endpoints.add(accepted);
            return accepted;
        });
    }

    static TestHub acceptingAll() {
        return new TestHub(TestEndpoint::acceptingAll, null);
    }

    URI address() {
        return URI.create((secure ? "wss" : "ws") + "://localhost:" + transport.port());
    }

    URI webSocketUri() {
        return address().resolve("/coordination");
    }

    /** Returns the endpoint of the next accepted connection. */
    TestEndpoint nextEndpoint() {
        try {
            TestEndpoint accepted = endpoints.poll(20, TimeUnit.SECONDS);
            assertThat(accepted).as("an accepted connection at the hub").isNotNull();
            return accepted;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
