package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.internal.link.NodeName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeNameTests {

    @Test
    void environmentTakesPrecedenceOverResolver() {
        assertThat(NodeName.localHostName(Map.of("HOSTNAME", "pod-7"))).isEqualTo("pod-7");
        assertThat(NodeName.localHostName(Map.of("HOSTNAME", " ", "COMPUTERNAME", "DESK")))
                .isEqualTo("DESK");
    }

    @Test
    void resolverIsUsedWithoutEnvironmentVariable() {
        String resolved;
        try {
            resolved = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameWithoutAddress) {
            resolved = "localhost";
        }
        assertThat(NodeName.localHostName(Map.of())).isEqualTo(resolved);
    }
}
