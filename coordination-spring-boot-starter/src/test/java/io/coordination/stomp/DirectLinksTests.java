package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.coordination.support.server.FreePort;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectLinksTests {

    @Test
    void portIsFreeAsSoonAsTheTransportIsSuspended() {
        int port = FreePort.find();
        try (StompTransport transport =
                new StompTransport(StompTransport.Settings.ofPort(port), (cause, reason, remote) -> {})) {
            transport.listen(() -> fail("No instance dials this one"));
            for (int round = 0; round < 2_000; round++) {
                transport.suspend();
                // Throws if the port is still bound
                transport.resume();
            }
            assertThat(transport.port()).isEqualTo(port);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ws://shop:81, ws://shop:81",
        "ws://user:password@shop:81/admin/delete?all=true#part, ws://shop:81",
        "wss://shop:81, ws://shop:81",
        "file://[::1]:81/etc, ws://[::1]:81",
        "ws://shop, ",
        "ws://shop:70000, ",
        "mailto:shop, "
    })
    void onlyHostAndPortOfRegistrationAreUsed(URI registered, URI dialed) {
        StompTransport transport = new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});
        try (DirectLinks links = new DirectLinks(transport, null)) {
            assertThat(links.toDial(List.of(registered))).isEqualTo(dialed == null ? List.of() : List.of(dialed));
        }
    }
}
