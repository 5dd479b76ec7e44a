package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MachineAddressesTests {
    private static MachineAddresses machineWith(String addresses) throws UnknownHostException {
        List<InetAddress> parsed = new ArrayList<>();
        for (String literal : addresses.split(" ")) {
            parsed.add(InetAddress.getByName(literal));
        }
        return MachineAddresses.of(parsed);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.2 127.0.0.1, 192.0.2.2",
        "192.0.2.1 203.0.113.1, 203.0.113.1 192.0.2.2, 192.0.2.2",
        "192.0.2.1, 2001:db8::2 fe80::2 192.0.2.2, 192.0.2.2 [2001:db8:0:0:0:0:0:2]",
        "192.0.2.1 2001:db8::1, 192.0.2.1 2001:db8::1, 127.0.0.1",
        "127.0.0.1, 127.0.0.1, 127.0.0.1"
    })
    void onlyPlausibleRemoteAddressesAreDialed(String local, String remote, String dialed) throws UnknownHostException {
        List<URI> registered = machineWith(remote).hostsToRegister().stream()
                .map(host -> URI.create("ws://" + host + ":1"))
                .toList();
        assertThat(machineWith(local).addressesToDial(registered))
                .extracting(URI::getHost)
                .containsExactly(dialed.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"shop,shop,-1", "shop:80,shop,80", "::1,[::1],-1", "[::1]:80,[::1],80"})
    void advertisedAddressIsHostWithOptionalPort(String advertised, String host, int port) {
        assertThat(DirectLinks.parse(advertised)).hasHost(host).hasPort(port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ws://shop", "shop:http", "shop:70000", "shop/path", "a b"})
    void invalidAdvertisedAddressIsRejected(String advertised) {
        assertThatIllegalArgumentException().isThrownBy(() -> DirectLinks.parse(advertised));
    }
}
