package io.coordination.stomp;

import io.coordination.channel.LinkException;
import io.coordination.channel.Pipe;
import io.coordination.discovery.DirectTransport;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link StompTransport} that finds its own addresses. */
public final class DirectLinks implements DirectTransport {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");
    private static final int HIGHEST_PORT = 65_535;

    private final @Nullable StompTransport transport;
    private final @Nullable String advertised;
    private final MachineAddresses machine = MachineAddresses.find();
    private volatile List<URI> addresses = List.of();

    /**
     * Does nothing before {@link #listen}.
     *
     * @param transport null if this process neither listens nor dials
     * @param advertised the host, perhaps with a port, that others dial; null to find it
     */
    public DirectLinks(@Nullable StompTransport transport, @Nullable String advertised) {
        this.transport = transport;
        this.advertised = advertised;
    }

    /** {@return an advertised host or host:port as an address} Throws {@link IllegalArgumentException} if it is none. */
    public static URI parse(String advertised) {
        boolean isBareIpv6 = advertised.matches("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
        URI address = URI.create("//" + (isBareIpv6 ? "[" + advertised + "]" : advertised));
        if (address.getHost() == null || address.getPort() > HIGHEST_PORT || !advertised.matches("[^/?#@]{1,260}")) {
            throw new IllegalArgumentException("It is a host, or host:port, but was \"" + advertised + "\".");
        }
        return address;
    }

    @Override
    public void listen(Acceptor acceptor) {
        if (transport == null) {
            return;
        }
        try {
            transport.listen(acceptor);
        } catch (LinkException noPort) {
            log.warn("{} This instance dials the others, or reaches them through the store.", noPort.getMessage());
            return;
        }
        URI given = advertised == null ? null : parse(advertised);
        int port = given != null && given.getPort() > 0 ? given.getPort() : transport.port();
        addresses = hosts(given, transport.settings.address()).stream()
                .map(host -> address(transport, host, port))
                .toList();
        log.info("Other instances find this one in the store, and link at {}", addresses);
    }

    private static URI address(StompTransport transport, String host, int port) {
        return URI.create((transport.settings.tls() == null ? "ws://" : "wss://") + host + ":" + port);
    }

    private List<String> hosts(@Nullable URI given, @Nullable InetAddress bound) {
        if (given != null) {
            return List.of(given.getHost());
        }
        return bound == null || bound.isAnyLocalAddress()
                ? machine.toRegister()
                : List.of(MachineAddresses.host(bound));
    }

    @Override
    public List<URI> addresses() {
        return addresses;
    }

    /** Takes only hosts and ports, so that a registration can neither choose the request nor switch TLS off. */
    @Override
    public List<URI> toDial(List<URI> registered) {
        StompTransport own = transport;
        if (own == null) {
            return List.of();
        }
        return machine.toDial(registered.stream()
                .filter(given -> given.getHost() != null && given.getPort() > 0 && given.getPort() <= HIGHEST_PORT)
                .map(given -> address(own, given.getHost(), given.getPort()))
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
