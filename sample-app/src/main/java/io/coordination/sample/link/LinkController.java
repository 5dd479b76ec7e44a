package io.coordination.sample.link;

import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.connection.ConnectionState;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.sample.instance.Instances;
import io.coordination.sample.instance.InstancesClient;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Serves each instance's view of the others. It asks them over HTTP, which a cut leaves working. */
@RestController
@RequestMapping("/api/links")
class LinkController {

    private static final String GROUP = "expiry";

    private final ObjectProvider<Channel> channel;
    private final ConnectionStateSynchronizer connections;
    private final InstanceCoordinator coordinator;
    private final @Nullable SwitchedTransport transport;
    private final CoordinationProperties properties;
    private final boolean votes;
    private final Instances instances;
    private final InstancesClient client;

    LinkController(
            ObjectProvider<Channel> channel,
            ConnectionStateSynchronizer connections,
            InstanceCoordinator coordinator,
            ObjectProvider<SwitchedTransport> transport,
            CoordinationProperties properties,
            ObjectProvider<PeerLeaseStore> voter,
            Instances instances,
            InstancesClient client) {
        this.channel = channel;
        this.connections = connections;
        this.coordinator = coordinator;
        this.transport = transport.getIfAvailable();
        this.properties = properties;
        this.votes = voter.getIfAvailable() != null;
        this.instances = instances;
        this.client = client;
    }

    /**
     * The state of an instance's connection to the others.
     *
     * @param stale whether there is no link to that instance, so that the state is the last known one
     */
    record Connection(String instance, ConnectionState state, boolean stale) {}

    /**
     * The links, the connection states and the leader, as one instance sees them.
     *
     * @param links the state of its link to each other instance
     * @param leader null if it knows of no leader
     * @param votes whether the instances vote on leases, so that a leader needs its links
     */
    record View(
            Map<String, MemberState> links,
            List<Connection> connections,
            @Nullable String leader,
            boolean leads,
            boolean votes,
            boolean cutOff,
            boolean canBeCutOff) {}

    @GetMapping
    CompletableFuture<Map<String, View>> views() {
        return client.getFromAll("/api/links/own", View.class);
    }

    @GetMapping("/own")
    View ownView() {
        Leader leader = coordinator.status(GROUP).leader();
        return new View(
                channel.stream()
                        .flatMap(links -> links.members().stream())
                        .collect(Collectors.toMap(Member::node, Member::state)),
                connections.connections().stream()
                        .filter(status -> status.name().equals(ConnectionStateSynchronizer.INSTANCES))
                        .map(status -> new Connection(status.owner().nodeId(), status.state(), status.isSuspected()))
                        .toList(),
                leader == null ? null : leader.process().nodeId(),
                coordinator.isLeader(GROUP),
                votes,
                transport != null && transport.isCutOff(),
                transport != null);
    }

    /** Cuts an instance off for some seconds. With 0 seconds, it returns now. */
    @PostMapping("/{instance}/cut")
    void cutOff(
            @PathVariable String instance,
            @RequestParam(defaultValue = "${box-office.cut-off-seconds}") @Min(0) @Max(600) int seconds) {
        SwitchedTransport switched = requireTransport();
        requireKnown(instance);
        if (instance.equals(instances.self())) {
            switched.cutOffFor(Duration.ofSeconds(seconds));
        } else {
            client.post(instance, "/api/links/" + instance + "/cut?seconds=" + seconds, Map.of());
        }
    }

    /** Cuts only the link between this instance and another one. */
    @PostMapping("/{instance}/cut-link")
    void cutLink(@PathVariable String instance, @RequestParam @Min(0) @Max(60) int seconds) {
        block(instance, seconds);
        client.post(instance, "/api/links/" + instances.self() + "/block?seconds=" + seconds, Map.of());
    }

    /** Called by the instance at the other end of a link that is cut. */
    @PostMapping("/{instance}/block")
    void block(@PathVariable String instance, @RequestParam @Min(0) @Max(60) int seconds) {
        SwitchedTransport switched = requireTransport();
        requireKnown(instance);
        String address = Objects.requireNonNull(properties.peers().members().get(instance));
        switched.blockFor(URI.create(address), Duration.ofSeconds(seconds));
    }

    private SwitchedTransport requireTransport() {
        if (transport == null) {
            throw new ResponseStatusException(
                    HttpStatus.FORBIDDEN,
                    "Links can be cut only while all instances share a JVM. Stop a process instead.");
        }
        return transport;
    }

    private void requireKnown(String instance) {
        if (!instances.addresses().containsKey(instance)) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "The instance must be one of " + instances.addresses().keySet() + ".");
        }
    }
}
