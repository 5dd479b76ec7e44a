package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the hub (the server side of a link) with stomp.js, a standard STOMP client that is unaware of the link
 * protocol.
 */
class StompJsTests {

    @TempDir
    private Path folder;

    private NodePrograms nodePrograms;

    @BeforeEach
    void installModules() throws Exception {
        NodePrograms.findNodeExecutable();
        nodePrograms = new NodePrograms(folder);
        nodePrograms.addModule("stomp__stompjs", "@stomp/stompjs");
    }

    @Test
    void clientCompletesAFullSession() throws Exception {
        try (TestHub hub = TestHub.acceptingAll()) {
            List<String> lines =
                    nodePrograms.run("stomp-js-client.js", hub.webSocketUri().toString(), "leave");
            assertThat(lines)
                    .startsWith(
                            "CONNECTED 1.2 10000,0 hub",
                            "RECEIPT the:proof",
                            "",
                            "RECEIPT subscribed",
                            "RECEIPT told",
                            "RECEIPT 1")
                    .contains("MESSAGE /coordination/echo 1 \"\u00fcber \ud83d\ude00\\u0000 all\"")
                    .contains("DISCONNECTED");
            TestEndpoint endpoint = hub.nextEndpoint();
            assertThat(endpoint.next()).isEqualTo(new Frame.Hello(Greeting.of(Map.of("node", "js"))));
            assertThat(endpoint.next()).isEqualTo(new Frame.Proof(""));
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(0, "tell", "x"));
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(1, "echo", "\u00fcber \ud83d\ude00\0 all"));
            assertThat(endpoint.next()).isEqualTo(new Frame.Acknowledged(1));
            assertThat(endpoint.closeReason()).isEqualTo("the other end disconnected");
            assertThat(endpoint.violations).isEmpty();
        }
    }

    @Test
    void clientReceivesTheReasonForAnError() throws Exception {
        try (TestHub hub = TestHub.acceptingAll()) {
            assertThat(nodePrograms.run("stomp-js-client.js", hub.webSocketUri().toString()))
                    .contains("ERROR Transactions are not supported: cannot process BEGIN."
                            + " / Transactions are not supported: cannot process BEGIN.");
            assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.MALFORMED);
        }
    }
}
