package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the greeting of release 0.3, which names the destinations that its sender receives. It must never change. */
class ReleasedReceiversTests {

    private static final Moment NOW = new Moment(0, 1_783_000_000_000_000L);
    private static final Map<String, String> RELEASED = Map.of(
            "cluster", "box office",
            "node", "box-a",
            "incarnation", "1783000000000",
            "group", "123456789abcdef",
            "versions", "1",
            "clock", "1783000000000000",
            "nonce", "nonce of box-a",
            "receivers", "deadlocks,durable-topics");

    @Test
    void receiversAreWrittenAsReleased() throws LinkRefusedException {
        Handshake dialer = new Handshake(identity("box-a")
                .forLink(null, null, List.of(new Destination("durable-topics"), new Destination("deadlocks"))));

        assertThat(dialer.hello(NOW).greeting().fields()).containsExactlyInAnyOrderEntriesOf(RELEASED);
    }

    @Test
    void releasedReceiversAreRead() throws LinkRefusedException {
        Handshake acceptor = new Handshake(identity("box-b"));

        acceptor.respond(new Frame.Hello(Greeting.of(RELEASED)), NOW);

        assertThat(acceptor.remoteReceivers()).containsExactly("deadlocks", "durable-topics");
    }

    private static LinkIdentity identity(String node) {
        return new LinkIdentity(
                new ProcessId(node, 1_783_000_000_000L),
                "box office",
                "123456789abcdef",
                Secret.of("ein Geheimnis für Tests"),
                List.of(1),
                Duration.ofSeconds(1),
                () -> "nonce of " + node,
                null,
                null,
                List.of());
    }
}
