package io.coordination.spring.autoconfigure;

import io.coordination.ProcessId;
import io.coordination.channel.Secret;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.spring.autoconfigure.CoordinationProperties.Role;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.stomp.DirectLinks;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.springframework.util.StringUtils;

/** Validates the properties under {@code coordination.peers}. */
final class PeerRules {

    private static final int MAX_PORT = 65_535;

    private final CoordinationProperties properties;
    private final Peers peers;
    private final PropertyRules rules;

    PeerRules(CoordinationProperties properties, PropertyRules rules) {
        this.properties = properties;
        this.peers = properties.peers();
        this.rules = rules;
    }

    void check() {
        if (peers.members().isEmpty()) {
            if (properties.effectiveStore() == Store.PEERS) {
                rules.reject(
                        "peers.members",
                        "With coordination.store=peers the instances vote on locks, but no voter is"
                                + " listed. List all voters, including this one, for example"
                                + " coordination.peers.members.box-a=ws://a:8090.");
            }
            if (properties.isDiscoveryEnabled()) {
                checkPort();
            }
            String advertised = peers.advertise();
            if (advertised != null) {
                rules.validate("peers.advertise", () -> DirectLinks.parse(advertised));
            }
            return;
        }
        if (peers.advertise() != null || !peers.direct()) {
            rules.reject(
                    peers.direct() ? "peers.advertise" : "peers.direct",
                    "This property applies only to instances that discover each other through the"
                            + " store. Remove either this property or coordination.peers.members.");
        }
        peers.members().forEach(this::checkMember);
        checkRole();
        checkAuthentication();
        checkGroup();
        checkPort();
    }

    private void checkPort() {
        Integer port = peers.port();
        if (port != null && (port < 0 || port > MAX_PORT)) {
            rules.reject(
                    "peers.port", "The port must be between 0 and " + MAX_PORT + ", where 0 selects any free port.");
        }
    }

    private void checkMember(String nodeId, String address) {
        String path = "peers.members[" + nodeId + "]";
        rules.validate(path, () -> new ProcessId(nodeId, 0));
        rules.validate(path, () -> requireAddress(address));
    }

    private static void requireAddress(String address) {
        URI uri = URI.create(address.trim());
        boolean isWebSocket = "ws".equals(uri.getScheme()) || "wss".equals(uri.getScheme());
        if (!isWebSocket || uri.getHost() == null || uri.getPort() < 0) {
            throw new IllegalArgumentException(
                    "The address must be ws://host:port, or wss://host:port with certificates, but was \"" + address
                            + "\".");
        }
        if (uri.getUserInfo() != null || uri.getQuery() != null || uri.getFragment() != null) {
            throw new IllegalArgumentException(
                    "The address must consist only of a host, a port and an optional path, but was \"" + address
                            + "\".");
        }
    }

    private void checkRole() {
        String nodeId = properties.effectiveNodeId();
        boolean isListed = peers.members().containsKey(nodeId);
        String keys = String.valueOf(new TreeSet<>(peers.members().keySet()));
        if (peers.role() == Role.WORKER && isListed) {
            rules.reject(
                    "peers.role",
                    "\"" + nodeId + "\" is a key of coordination.peers.members, which lists the voters " + keys
                            + ". Remove it from the list on all instances, or remove the role.");
        } else if (peers.role() != Role.WORKER && !isListed) {
            rules.reject(
                    "node-id",
                    "\"" + nodeId + "\" is not a key of coordination.peers.members, which contains " + keys
                            + ". Set coordination.node-id to one of them, or coordination.peers.role=worker for"
                            + " an instance without a vote." + hint(nodeId));
        }
        if (peers.role() == Role.WORKER && !peers.workers() && properties.effectiveStore() == Store.PEERS) {
            rules.reject(
                    "peers.workers",
                    "This instance is a worker, but workers=false prevents workers from acquiring locks.");
        }
    }

    private String hint(String nodeId) {
        if (peers.members().containsKey("0")) {
            return " The members are a map, and not a list. Write coordination.peers.members.box-a=ws://a:8090 for the instance with coordination.node-id=box-a.";
        }
        return peers.members().containsKey(nodeId.toLowerCase(Locale.ROOT).replaceAll("[-_]", "."))
                ? " This node id cannot be expressed in the name of an environment variable: list the"
                        + " members in a configuration file or in SPRING_APPLICATION_JSON."
                : "";
    }

    private void checkAuthentication() {
        String secret = peers.secret();
        boolean hasBundle = StringUtils.hasText(peers.ssl().bundle());
        if (!StringUtils.hasText(secret)) {
            if (!hasBundle) {
                rules.reject(
                        "peers.secret",
                        "Instances must authenticate each other. Give all of them the same secret,"
                                + " such as ${COORDINATION_SECRET} generated with: openssl rand -base64 32; or"
                                + " set an SSL bundle in coordination.peers.ssl.bundle.");
            }
        } else {
            try {
                Secret.of(secret);
            } catch (IllegalArgumentException e) {
                rules.rejectSecret("coordination.peers.secret", String.valueOf(e.getMessage()));
            }
        }
        if (!hasBundle) {
            peers.members().forEach((nodeId, address) -> {
                if (address.startsWith("wss:")) {
                    rules.reject(
                            "peers.members[" + nodeId + "]",
                            "A wss address requires certificates. Set coordination.peers.ssl.bundle.");
                }
            });
        }
    }

    private void checkGroup() {
        Duration grant = peers.grant();
        rules.validate("peers.grant", () -> group(grant, Duration.ofSeconds(1)));
        rules.validate("peers.max-clock-difference", () -> group(Duration.ofSeconds(1), peers.maxClockDifference()));
        rules.validate("peers.members", () -> group(Duration.ofSeconds(1), Duration.ofSeconds(1)));
        if (rules.hasErrors()) {
            return;
        }
        PeerGroup group = group(grant, peers.maxClockDifference());
        rules.validate(
                "peers.previous-members", () -> PeerLeaseStoreBuilder.requireOneStep(group, peers.previousMembers()));
        rules.validate("peers.fresh", () -> PeerLeaseStoreBuilder.requireFresh(group, peers.fresh()));
    }

    private PeerGroup group(Duration grant, Duration maxClockDifference) {
        return new PeerGroup(List.copyOf(peers.members().keySet()), grant, maxClockDifference, peers.workers());
    }
}
