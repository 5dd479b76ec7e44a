package io.coordination.spring.internal.link;

import io.coordination.channel.Channel;
import io.coordination.channel.LinkException;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.Secret;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.LinkSecurity;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.stomp.SslBundleEngineFactory;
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
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;

/** Sets up links to listed and discovered instances according to {@code coordination.peers}. */
public final class Links {

    private static final Logger log = LoggerFactory.getLogger(Links.class);

    private Links() {}

    /**
     * Creates the transport.
     *
     * @param channel counts refused connections; the caller builds the channel on the transport, and sets this
     *     reference before the port opens
     */
    public static StompTransport createTransport(
            Peers peers, int defaultPort, ObjectProvider<SslBundles> bundles, AtomicReference<PeerChannel> channel) {
        String name = peers.ssl().bundle();
        SslBundle sslBundle = StringUtils.hasText(name) ? bundles.getObject().getBundle(name) : null;
        StompTransport transport = new StompTransport(
                new StompTransport.Settings(
                        Objects.requireNonNullElse(peers.port(), defaultPort), address(peers), sslBundle),
                (cause, reason, remote) -> Objects.requireNonNull(channel.get()).refused(cause, reason, remote));
        if (StringUtils.hasText(name)) {
            bundles.getObject().addBundleUpdateHandler(name, transport::renew);
        }
        return transport;
    }

    /** Returns the security requirements for links between discovered instances. */
    public static LinkSecurity createSecurity(Peers peers, ObjectProvider<SslBundles> bundles) {
        String secret = StringUtils.hasText(peers.secret()) ? peers.secret() : null;
        String name = peers.ssl().bundle();
        SslBundleEngineFactory sslEngineFactory = null;
        if (StringUtils.hasText(name)) {
            sslEngineFactory = new SslBundleEngineFactory(bundles.getObject().getBundle(name));
            bundles.getObject().addBundleUpdateHandler(name, sslEngineFactory::renew);
        }
        if (secret != null && secret.length() < Secret.SHORTEST) {
            // Only a warning, because release 0.2 accepted any secret
            log.warn(
                    "The link secret has fewer than {} characters and can be guessed."
                            + " Generate a longer coordination.peers.secret with: openssl rand -base64 32",
                    Secret.SHORTEST);
        }
        return new LinkSecurity(secret, sslEngineFactory);
    }

    private static @Nullable InetAddress address(Peers peers) {
        try {
            return StringUtils.hasText(peers.address()) ? InetAddress.getByName(peers.address()) : null;
        } catch (UnknownHostException e) {
            throw new LinkException(
                    "coordination.peers.address is \"" + peers.address()
                            + "\", which is not an address of this machine."
                            + " Set it to a local address, or remove it.",
                    e);
        }
    }

    /** Returns the channel without making the links open, as a lookup of its bean does. Returns null if there is none. */
    public static @Nullable Channel findChannel(BeanFactory beans) {
        Discovery discovery = beans.getBeanProvider(Discovery.class).getIfUnique();
        return discovery != null
                ? discovery.channel()
                : beans.getBeanProvider(Channel.class).getIfUnique();
    }

    /** Checks the settings that would otherwise fail only when the links open. */
    public static void validate(Peers peers, ObjectProvider<SslBundles> bundles) {
        String name = peers.ssl().bundle();
        if (StringUtils.hasText(name)) {
            bundles.getObject().getBundle(name);
        }
        if (peers.direct()) {
            address(peers);
        }
    }

    /**
     * Warns about unencrypted links to other machines. The secret authenticates instances, but does not encrypt their
     * messages.
     */
    public static void warnIfUnencrypted(Map<String, URI> members, String localNodeId) {
        List<String> unencryptedAddresses = members.entrySet().stream()
                .filter(member -> !member.getKey().equals(localNodeId))
                .map(Map.Entry::getValue)
                .filter(address -> "ws".equals(address.getScheme()) && !isLoopback(address.getHost()))
                .map(URI::toString)
                .toList();
        if (!unencryptedAddresses.isEmpty()) {
            log.warn(
                    "Links to {} are not encrypted: the secret authenticates the instances, but does"
                            + " not protect their traffic. On a network that others can reach, use wss and"
                            + " coordination.peers.ssl.bundle.",
                    unencryptedAddresses);
        }
    }

    // Avoids resolving host names, which can be slow at startup
    private static boolean isLoopback(String host) {
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}
