package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the greetings and proofs of version 1, as released versions send them. They must never change; a different
 * greeting requires version 2.
 */
class LinkVersionTests {

    private static final Moment NOW = new Moment(0, 1_783_000_000_000_000L);

    @Test
    void greetingsAndProofsMatchVersion1() throws LinkRefusedException {
        Handshake dialer = new Handshake(identity("box-a", 1_783_000_000_000L));
        Handshake acceptor = new Handshake(identity("Kasse Süd", 1_783_000_100_000L));

        Frame.Hello hello = dialer.hello(NOW);
        Frame.Welcome welcome = acceptor.respond(hello, NOW);
        Frame.Proof proof = dialer.respond(welcome, "Kasse Süd", NOW);

        assertThat(hello.greeting().fields())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "cluster", "box office",
                        "node", "box-a",
                        "incarnation", "1783000000000",
                        "group", "123456789abcdef",
                        "versions", "1",
                        "clock", "1783000000000000",
                        "nonce", "nonce of box-a"));
        assertThat(welcome.proof())
                .as("proof of the acceptor")
                .isEqualTo("0I57SeCEVtSGxcw0EGW25N5doErHvTnJZd4Lw3UFY7g=");
        assertThat(proof.proof()).as("proof of the dialer").isEqualTo("jTtkawE58QVbwMOJLYJve3zA7rfMgJ+M+5yzNBRfxgQ=");
    }

    private static LinkIdentity identity(String node, long incarnation) {
        return new LinkIdentity(
                new ProcessId(node, incarnation),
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
