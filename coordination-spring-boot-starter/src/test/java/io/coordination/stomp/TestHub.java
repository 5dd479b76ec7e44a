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

    final Queue<Cause> refused = new ConcurrentLinkedQueue<>();
    final BlockingQueue<TestEndpoint> ends = new LinkedBlockingQueue<>();
    final StompTransport transport;

    private final boolean secure;

    TestHub(Supplier<TestEndpoint> endFactory, SslBundle tls) {
        this.secure = tls != null;
        this.transport = new StompTransport(
                new StompTransport.Settings(0, InetAddress.getLoopbackAddress(), tls),
                (cause, reason, remote) -> refused.add(cause));
        transport.listen(() -> {
            TestEndpoint end = endFactory.get();
            ends.add(end);
            return end;
        });
    }

    static TestHub trusting() {
        return new TestHub(TestEndpoint::trusting, null);
    }

    URI address() {
        return URI.create((secure ? "wss" : "ws") + "://localhost:" + transport.port());
    }

    URI endpoint() {
        return address().resolve("/coordination");
    }

    /** Returns the endpoint of the next accepted connection. */
    TestEndpoint nextEnd() {
        try {
            TestEndpoint end = ends.poll(20, TimeUnit.SECONDS);
            assertThat(end).as("an accepted connection at the hub").isNotNull();
            return end;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
