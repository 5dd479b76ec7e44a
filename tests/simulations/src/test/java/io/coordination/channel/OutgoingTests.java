package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Frame.Ping;
import io.coordination.channel.Frame.Pong;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutgoingTests {

    private static final Moment START = new Moment(0, 0);

    private final Link dialer = link("a", "b");
    private final Link acceptor = link("b", "");

    @BeforeEach
    void completeHandshake() {
        for (int i = 0; i < 2; i++) {
            acceptor.received(dialer.next(), START);
            dialer.received(acceptor.next(), START);
        }
    }

    /**
     * The last data messages notify the other processes that this process is leaving. Without them, those processes and
     * their publishers would wait for it.
     */
    @Test
    void queuedDataIsSentBeforeGoodbyeUpToWindow() {
        Destination messages = new Destination("messages");
        for (int i = 0; i < 10; i++) {
            dialer.offer(Lane.DATA, messages, Body.of(new byte[60_000]));
        }

        dialer.closeGracefully("it is shutting down.");

        List<Frame> last = new ArrayList<>(dialer.next());
        last.addAll(dialer.next());
        assertThat(last)
                .map(frame -> frame instanceof Frame.Message message
                        ? "data " + message.number()
                        : frame.getClass().getSimpleName())
                .containsExactly("data 1", "data 2", "data 3", "data 4", "Refused");
    }

    /** A remote end that pings without reading must not make the queue grow. */
    @Test
    void onlyLatestPingAndPongAreQueued() {
        Moment now = START;
        for (int i = 1; i <= 100; i++) {
            now = new Moment(i * LinkLimits.PING_INTERVAL.toNanos(), i);
            acceptor.received(List.of(new Ping(i)), now);
            acceptor.tick(now);
        }

        assertThat(acceptor.next()).containsExactly(new Pong(100, 100), new Ping(now.nanos()));
        assertThat(acceptor.next()).isEmpty();
    }

    private static Link link(String self, String dialed) {
        LinkIdentity identity = new LinkIdentity(
                new ProcessId(self, 1),
                "tests",
                "group",
                null,
                List.of(1),
                Duration.ofSeconds(1),
                () -> self,
                null,
                null,
                List.of());
        Link link = new Link(dialed, identity, new LinkRunnerTests.NoOpListener(), START);
        link.opened(true, START);
        return link;
    }
}
