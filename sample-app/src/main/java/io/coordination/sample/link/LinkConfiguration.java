package io.coordination.sample.link;

import io.coordination.sample.instance.Instances;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.stomp.StompTransport;
import java.net.InetAddress;
import java.net.URI;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

/**
 * Replaces the starter's transport with one that can be cut off. The sample has no login, so it does this only while all
 * instances share a JVM and link on loopback.
 */
@Configuration(proxyBeanMethods = false)
@Profile("!one-instance")
@ConditionalOnBooleanProperty(name = "coordination.peers.enabled", matchIfMissing = true)
class LinkConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(LinkConfiguration.class);

    @Bean
    SwitchedTransport transport(CoordinationProperties properties, Instances instances) {
        String address = Objects.requireNonNull(properties.peers().members().get(instances.self()));
        var settings =
                new StompTransport.Settings(URI.create(address).getPort(), InetAddress.getLoopbackAddress(), null);
        return new SwitchedTransport(new StompTransport(
                settings, (cause, reason, remote) -> LOG.debug("A link from {} was refused: {}", remote, reason)));
    }
}
