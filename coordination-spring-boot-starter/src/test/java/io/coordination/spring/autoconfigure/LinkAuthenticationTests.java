package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.autoconfigure.LinkBundles.Trust;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Tests that a secret or an SSL bundle rejects untrusted instances, both over direct links and through the store. */
@Tag("system")
class LinkAuthenticationTests {

    @RegisterExtension
    private final StoreBackedInstances instances = new StoreBackedInstances();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bundleRejectsInstancesWithoutTrustedCertificate(boolean direct) {
        Channel securedChannel = start("b", direct, LinkBundles.properties("ours", Trust.OURS));
        start("friend", direct, LinkBundles.properties("ours", Trust.OURS));
        start("a", direct, List.of());
        start("c", direct, LinkBundles.properties("theirs", Trust.BOTH));

        assertLinkedOnlyWithTrustedInstance(securedChannel, direct, 3);
    }

    @Test
    void shortSecretRejectsInstancesWithoutIt() {
        Channel securedChannel = start("b", true, List.of("coordination.peers.secret=short"));
        start("friend", true, List.of("coordination.peers.secret=short"));
        start("a", true, List.of());

        assertLinkedOnlyWithTrustedInstance(securedChannel, true, 2);
    }

    private static void assertLinkedOnlyWithTrustedInstance(
            Channel securedChannel, boolean direct, int otherInstanceCount) {
        StoreBackedInstances.eventually(() -> assertThat(securedChannel.members())
                .hasSize(otherInstanceCount)
                .allSatisfy(member -> {
                    if (member.node().equals("friend")) {
                        assertThat(member.linked()).isNotNull();
                        assertThat(member.detour() == null).isEqualTo(direct);
                    } else {
                        assertThat(member.process()).as("never linked").isNull();
                        assertThat(member.problem()).containsAnyOf("TLS", "coordination.peers.secret");
                    }
                }));
    }

    private Channel start(String node, boolean direct, List<String> securityProperties) {
        String[] arguments = Stream.concat(
                        securityProperties.stream(),
                        Stream.of(
                                "coordination.node-id=" + node,
                                "coordination.peers.address=127.0.0.1",
                                "coordination.peers.direct=" + direct))
                .map(property -> "--" + property)
                .toArray(String[]::new);
        return instances.start("H2", List.of(Application.class), arguments).getBean(Channel.class);
    }

    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration(SslAutoConfiguration.class)
    static class Application {}
}
