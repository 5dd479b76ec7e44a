package io.coordination.stomp;

import io.coordination.Internal;
import io.coordination.channel.LinkException;
import io.coordination.channel.Pipe;
import io.coordination.discovery.DirectTransport;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link StompTransport} that detects its own addresses.
 *
 * @hidden
 */
@Internal
public final class DirectLinks implements DirectTransport {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");
    private static final int MAX_PORT = 65_535;

    private final @Nullable StompTransport transport;
    private final @Nullable String advertised;
    private volatile MachineAddresses machineAddresses = MachineAddresses.detect();
    private volatile List<URI> addresses = List.of();
    private volatile boolean hasListened;

    /**
     * Creates the links, which stay inactive until {@link #listen} is called.
     *
     * @param transport null if this instance neither listens nor dials
     * @param advertised the host, optionally with a port, that other instances dial; null to detect it
     */
    public DirectLinks(@Nullable StompTransport transport, @Nullable String advertised) {
        this.transport = transport;
        this.advertised = advertised;
    }

    /**
     * {@return the address for an advertised host or host:port} Throws {@link IllegalArgumentException} if the value is
     * neither.
     */
    public static URI parse(String advertised) {
        boolean isBareIpv6 = advertised.matches("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
        URI address = URI.create("//" + (isBareIpv6 ? "[" + advertised + "]" : advertised));
        if (address.getHost() == null || address.getPort() > MAX_PORT || !advertised.matches("[^/?#@]{1,260}")) {
            throw new IllegalArgumentException(
                    "The advertised address must be a host, or host:port, but was \"" + advertised + "\".");
        }
        return address;
    }

    @Override
    public void listen(Acceptor acceptor) {
        hasListened = true;
        openPort(open -> open.listen(acceptor));
    }

    @Override
    public void suspend() {
        addresses = List.of();
        if (transport != null) {
            transport.suspend();
        }
    }

    /** A process that is restored from a checkpoint may run on another machine. */
    @Override
    public void resume() {
        machineAddresses = MachineAddresses.detect();
        if (hasListened) {
            openPort(StompTransport::resume);
        }
    }

    private void openPort(Consumer<StompTransport> opener) {
        if (transport == null) {
            return;
        }
        try {
            opener.accept(transport);
        } catch (LinkException bindFailure) {
            log.warn("{} This instance dials the others, or reaches them through the store.", bindFailure.getMessage());
            return;
        }
        URI uri = advertised == null ? null : parse(advertised);
        int port = uri != null && uri.getPort() > 0 ? uri.getPort() : transport.port();
        addresses = resolveHosts(uri, transport.settings.address()).stream()
                .map(host -> address(transport, host, port))
                .toList();
        // The scheme ws would mislead, because these links run TLS within the WebSocket
        log.info(
                "Other instances discover this instance through the store, and open encrypted links to {}",
                addresses.stream().map(URI::getAuthority).toList());
    }

    private static URI address(StompTransport transport, String host, int port) {
        return URI.create((transport.settings.tls() == null ? "ws://" : "wss://") + host + ":" + port);
    }

    private List<String> resolveHosts(@Nullable URI uri, @Nullable InetAddress bindAddress) {
        if (uri != null) {
            return List.of(uri.getHost());
        }
        return bindAddress == null || bindAddress.isAnyLocalAddress()
                ? machineAddresses.hostsToRegister()
                : List.of(MachineAddresses.toUriHost(bindAddress));
    }

    @Override
    public List<URI> addresses() {
        return addresses;
    }

    /**
     * Returns the addresses to dial for a registered instance. Uses only the host and port of each address, so that a
     * registration can neither control the request nor disable TLS.
     */
    @Override
    public List<URI> toDial(List<URI> registered) {
        StompTransport currentTransport = transport;
        if (currentTransport == null) {
            return List.of();
        }
        return machineAddresses.addressesToDial(registered.stream()
                .filter(uri -> uri.getHost() != null && uri.getPort() > 0 && uri.getPort() <= MAX_PORT)
                .map(uri -> address(currentTransport, uri.getHost(), uri.getPort()))
                .toList());
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        Objects.requireNonNull(transport).dial(address, listener);
    }

    @Override
    public void close() {
        if (transport != null) {
            transport.close();
        }
    }
}
