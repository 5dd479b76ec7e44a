package io.coordination.stomp;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Selects the addresses that this instance registers and the addresses that it connects to. Host names are avoided,
 * because other machines may be unable to resolve them.
 *
 * @param hosts this machine's non-loopback addresses in URI host form, IPv4 first
 */
record MachineAddresses(List<String> hosts) {
    private static final int MAX_REGISTERED_HOSTS = 6;
    private static final String LOOPBACK = toUriHost(InetAddress.getLoopbackAddress());

    static MachineAddresses detect() {
        List<InetAddress> found = new ArrayList<>();
        try {
            // Sort by index, so that container bridges come after the machine's own network
            for (NetworkInterface networkInterface : NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList()) {
                if (networkInterface.isUp()) {
                    networkInterface.inetAddresses().forEach(found::add);
                }
            }
        } catch (SocketException ex) {
            LoggerFactory.getLogger(MachineAddresses.class)
                    .warn(
                            "Cannot determine the addresses of this machine." + " Set coordination.peers.advertise. {}",
                            ex.toString());
        }
        return of(found);
    }

    static MachineAddresses of(List<InetAddress> addresses) {
        return new MachineAddresses(addresses.stream()
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .sorted(Comparator.comparing(Inet6Address.class::isInstance))
                .map(MachineAddresses::toUriHost)
                .toList());
    }

    static String toUriHost(InetAddress address) {
        return address instanceof Inet6Address
                ? "[" + address.getHostAddress().replaceFirst("%.*", "") + "]"
                : address.getHostAddress();
    }

    /** Returns the hosts to register for a port bound to all addresses. The loopback address comes last. */
    List<String> hostsToRegister() {
        return Stream.concat(hosts.stream().limit(MAX_REGISTERED_HOSTS), Stream.of(LOOPBACK))
                .toList();
    }

    /**
     * Returns the registered addresses of another instance that are worth connecting to. Omits addresses that this
     * machine also has, such as that of a Docker bridge. If none remain, both instances run on this machine, and the
     * loopback address is returned.
     */
    List<URI> addressesToDial(List<URI> registered) {
        if (registered.size() <= 1) {
            return registered;
        }
        int lastIndex = registered.size() - 1;
        List<URI> remoteAddresses = registered.subList(0, lastIndex).stream()
                .filter(address -> !hosts.contains(String.valueOf(address.getHost())))
                .toList();
        return remoteAddresses.isEmpty() ? List.of(registered.get(lastIndex)) : remoteAddresses;
    }
}
