package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.stomp.Certificates;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Tests that a secret or an SSL bundle rejects untrusted instances, both over direct links and through the store. */
class LinkAuthenticationTests {

    @TempDir
    static Path folder;

    private static Certificates certificates;

    @RegisterExtension
    private final StoreBackedInstances instances = new StoreBackedInstances();

    @BeforeAll
    static void createCertificates() throws Exception {
        certificates = new Certificates(folder);
        KeyStore trustedKey = certificates.generateKey("ours");
        certificates.saveTrustStore("trust-ours", Certificates.createTrustStore(trustedKey));
        certificates.saveTrustStore(
                "trust-theirs", Certificates.createTrustStore(trustedKey, certificates.generateKey("theirs")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bundleRejectsInstancesWithoutTrustedCertificate(boolean direct) {
        Channel securedChannel = start("b", direct, bundleProperties("ours"));
        start("friend", direct, bundleProperties("ours"));
        start("a", direct, List.of());
        start("c", direct, bundleProperties("theirs"));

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

    private static List<String> bundleProperties(String name) {
        String prefix = "spring.ssl.bundle.jks.links.";
        return List.of(
                "coordination.peers.ssl.bundle=links",
                prefix + "keystore.location=" + certificates.file(name).toUri(),
                prefix + "keystore.password=" + Certificates.PASSWORD,
                prefix + "truststore.location="
                        + certificates.file("trust-" + name).toUri(),
                prefix + "truststore.password=" + Certificates.PASSWORD);
    }

    @EnableAutoConfiguration
    static class Application {}
}
