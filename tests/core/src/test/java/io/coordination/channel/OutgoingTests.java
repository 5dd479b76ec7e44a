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

    private final Link dialer = openLink("a", "b");
    private final Link acceptor = openLink("b", "");

    @BeforeEach
    void completeHandshake() {
        for (int i = 0; i < 2; i++) {
            acceptor.onReceived(dialer.nextFrames(), START);
            dialer.onReceived(acceptor.nextFrames(), START);
        }
    }

    /**
     * The last data messages notify the other processes that this process is leaving. Without them, those processes and
     * their publishers would wait for it.
     */
    @Test
    void closeSendsQueuedDataUpToWindowSize() {
        Destination messages = new Destination("messages");
        for (int i = 0; i < 10; i++) {
            dialer.offer(Lane.DATA, messages, Body.of(new byte[60_000]));
        }

        dialer.closeGracefully("it is shutting down.");

        List<Frame> finalFrames = new ArrayList<>(dialer.nextFrames());
        finalFrames.addAll(dialer.nextFrames());
        assertThat(finalFrames)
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
            acceptor.onReceived(List.of(new Ping(i)), now);
            acceptor.tick(now);
        }

        assertThat(acceptor.nextFrames()).containsExactly(new Pong(100, 100), new Ping(now.nanos()));
        assertThat(acceptor.nextFrames()).isEmpty();
    }

    private static Link openLink(String self, String dialedNodeId) {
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
        Link link = new Link(dialedNodeId, identity, new LinkRunnerTests.NoOpListener(), START);
        link.onOpened(true, START);
        return link;
    }
}
