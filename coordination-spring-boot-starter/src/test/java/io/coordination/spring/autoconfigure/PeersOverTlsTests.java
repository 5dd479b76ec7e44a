package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import io.coordination.channel.PeerChannel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.spring.autoconfigure.LinkBundles.Trust;
import io.coordination.support.server.FreePort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Tests that instances authenticate each other with certificates from their configured SSL bundles. */
@Tag("system")
class PeersOverTlsTests {

    private static final List<String> VOTERS = List.of("box-a", "box-b");

    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, ConfigurableApplicationContext> runningInstances = new TreeMap<>();

    @BeforeEach
    void choosePorts() {
        VOTERS.forEach(node -> ports.put(node, FreePort.find()));
    }

    @AfterEach
    void stopAll() {
        runningInstances.values().forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void noSecretIsNeeded() throws Exception {
        start("box-a", "ours", Trust.BOTH);
        start("box-b", "theirs", Trust.BOTH);
        VOTERS.forEach(node -> Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> store(node).state() == PeerState.READY));

        try (Lease lease = runningInstances
                .get("box-a")
                .getBean(DistributedLockManager.class)
                .acquire(Resource.named("over tls"))) {
            lease.ensureHeld();
        }
    }

    @Test
    void untrustedCertificateIsRejected() {
        start("box-b", "theirs", Trust.OURS);
        start("box-a", "ours", Trust.OURS);
        PeerChannel connectingChannel = runningInstances.get("box-a").getBean(PeerChannel.class);

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> connectingChannel.counts().dialFailures() >= 2);

        assertThat(connectingChannel.counts().opened()).isZero();
        assertThat(connectingChannel.counts().refused(Cause.SECRET)).isZero();
    }

    @Test
    void renewedBundleIsUsed() {
        start("box-b", "theirs", Trust.OURS);
        start("box-a", "ours", Trust.OURS);
        SslBundle trusted =
                runningInstances.get("box-a").getBean(SslBundles.class).getBundle("links");

        runningInstances.get("box-b").getBean(SslBundleRegistry.class).updateBundle("links", trusted);

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> runningInstances
                                .get("box-a")
                                .getBean(PeerChannel.class)
                                .counts()
                                .opened()
                        > 0);
    }

    private PeerLeaseStore store(String node) {
        return runningInstances.get(node).getBean(PeerLeaseStore.class);
    }

    private void start(String node, String key, Trust trust) {
        List<String> arguments = new ArrayList<>();
        arguments.add("--coordination.node-id=" + node);
        arguments.add("--coordination.peers.address=localhost");
        // Voters that all start fresh wait only for the maximum clock difference
        arguments.add("--coordination.peers.fresh=true");
        arguments.add("--coordination.peers.workers=false");
        arguments.add("--coordination.peers.max-clock-difference=100ms");
        arguments.add("--coordination.peers.grant=5s");
        ports.forEach(
                (member, port) -> arguments.add("--coordination.peers.members." + member + "=wss://localhost:" + port));
        LinkBundles.properties(key, trust).forEach(property -> arguments.add("--" + property));
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        runningInstances.put(node, application.run(arguments.toArray(String[]::new)));
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        SslAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        CoordinationPeersAutoConfiguration.class
    })
    static class Application {}
}
