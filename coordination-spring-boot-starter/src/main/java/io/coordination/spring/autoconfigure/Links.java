package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.LinkException;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.Secret;
import io.coordination.discovery.LinkSecurity;
import io.coordination.election.InstanceCoordinator;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.stomp.BundleEngines;
import io.coordination.stomp.StompTransport;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** Sets up links as {@code coordination.peers} says, for listed and for discovered instances. */
final class Links {

    private static final Logger log = LoggerFactory.getLogger(Links.class);

    private Links() {}

    /** @param channel counts refused connections; the caller builds it on the transport, and sets it before the port opens */
    static StompTransport transport(
            Peers peers, int defaultPort, ObjectProvider<SslBundles> bundles, AtomicReference<PeerChannel> channel) {
        String name = peers.ssl().bundle();
        SslBundle tls = StringUtils.hasText(name) ? bundles.getObject().getBundle(name) : null;
        StompTransport transport = new StompTransport(
                new StompTransport.Settings(Objects.requireNonNullElse(peers.port(), defaultPort), address(peers), tls),
                (cause, reason, remote) -> Objects.requireNonNull(channel.get()).refused(cause, reason, remote));
        if (StringUtils.hasText(name)) {
            bundles.getObject().addBundleUpdateHandler(name, transport::renew);
        }
        return transport;
    }

    /** The conditions for links between discovered copies. */
    static LinkSecurity security(Peers peers, ObjectProvider<SslBundles> bundles) {
        String secret = StringUtils.hasText(peers.secret()) ? peers.secret() : null;
        String name = peers.ssl().bundle();
        BundleEngines certificates = null;
        if (StringUtils.hasText(name)) {
            certificates = new BundleEngines(bundles.getObject().getBundle(name));
            bundles.getObject().addBundleUpdateHandler(name, certificates::renew);
        }
        if (secret != null && secret.length() < Secret.SHORTEST) {
            // Not an error, as release 0.2 started with any secret
            log.warn(
                    "The secret of the links has fewer than {} characters, and can be guessed. Make a longer"
                            + " coordination.peers.secret with: openssl rand -base64 32",
                    Secret.SHORTEST);
        }
        if (Boolean.TRUE.equals(peers.ssl().legacyCipher()) && (secret != null || certificates != null)) {
            log.warn("A process that registers as a copy of release 0.2 can link without secret and certificate."
                    + " Remove coordination.peers.ssl.legacy-cipher=true after the update.");
        }
        return new LinkSecurity(secret, certificates, peers.ssl().legacyCipher());
    }

    private static @Nullable InetAddress address(Peers peers) {
        try {
            return StringUtils.hasText(peers.address()) ? InetAddress.getByName(peers.address()) : null;
        } catch (UnknownHostException e) {
            throw new LinkException(
                    "coordination.peers.address is \"" + peers.address()
                            + "\", which is no address of this machine. Set it to one, or leave it out.",
                    e);
        }
    }

    /** Opens the links before the application can take a lock, and after the beans that receive messages are created. */
    static CoordinationLifecycle lifecycle(ApplicationContext context, Runnable open) {
        return new CoordinationLifecycle(Phases.PEERS, context).onFirstStart(() -> {
            context.getBeanProvider(CrossInstanceSynchronizer.class).forEach(Objects::requireNonNull);
            context.getBeanProvider(InstanceCoordinator.class).forEach(Objects::requireNonNull);
            open.run();
        });
    }

    /** The secret authenticates instances, but does not encrypt their messages. */
    static void warnIfUnencrypted(Map<String, URI> members, String self) {
        List<String> plain = members.entrySet().stream()
                .filter(member -> !member.getKey().equals(self))
                .map(Map.Entry::getValue)
                .filter(address -> "ws".equals(address.getScheme()) && !isThisMachine(address.getHost()))
                .map(URI::toString)
                .toList();
        if (!plain.isEmpty()) {
            log.warn(
                    "Links to {} are not encrypted: the secret shows who is there, and protects nothing that follows."
                            + " In a network that others can reach, use wss and coordination.peers.ssl.bundle.",
                    plain);
        }
    }

    // Does not resolve names, which may take long at start-up
    private static boolean isThisMachine(String host) {
        if (host.equals("localhost")) {
            return true;
        }
        boolean isLiteral = host.startsWith("[") || host.matches("[0-9.]+");
        try {
            return isLiteral && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException notAnAddress) {
            return false;
        }
    }
}
