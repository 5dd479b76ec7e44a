package io.coordination.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the remote end of a connection belongs to this cluster. Each end sends a proof that it knows the
 * secret. A proof covers both greetings, and therefore a nonce from the other end, so a proof for one connection is
 * invalid on any other.
 */
final class Handshake {

    /** The number of receiver names that fit into one greeting field. */
    private static final int MAXIMUM_RECEIVERS = 31;

    private final LinkIdentity local;
    private final String node;
    private @Nullable Greeting dialerGreeting;
    private @Nullable Greeting acceptorGreeting;
    private @Nullable Greeting remoteGreeting;
    private @Nullable ProcessId remoteProcess;
    private @Nullable Secret secret;

    /** The discovered contact, or null for a link between listed instances. */
    private @Nullable Contact contact;

    private boolean hasCertificate;
    int version;
    int rank;
    private Moment helloSentAt = new Moment(0, 0);

    Handshake(LinkIdentity local) {
        this.local = local;
        this.node = local.self().nodeId();
        this.secret = local.secret();
    }

    /** Refuses a connection that is authenticated by neither certificates nor a secret. */
    void requireAuthentication(boolean certificatePresented) throws LinkRefusedException {
        hasCertificate = certificatePresented;
        if (secret == null && !usesDiscovery() && !certificatePresented) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it presented no certificate, and no secret is configured."
                            + " Set coordination.peers.secret, or set coordination.peers.ssl.bundle and use wss"
                            + " addresses.");
        }
    }

    Frame.Hello hello(Moment now) throws LinkRefusedException {
        Route route = local.route();
        if (route != null) {
            resolveContact(Objects.requireNonNull(route.process));
        }
        helloSentAt = now;
        dialerGreeting = createGreeting(now);
        return new Frame.Hello(dialerGreeting);
    }

    Frame.Proof respond(Frame.Welcome welcome, String expectedNodeId, Moment now) throws LinkRefusedException {
        acceptorGreeting = welcome.greeting();
        Route route = local.route();
        rank = route != null ? route.rank : Route.directionRank(node, expectedNodeId);
        verifyProof(welcome.proof(), Role.ACCEPTOR);
        readGreeting(acceptorGreeting);
        if (!remoteProcess().nodeId().equals(expectedNodeId)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "it is " + remoteProcess().nodeId() + " and not " + expectedNodeId
                            + ". Give each instance its own address in coordination.peers.members.");
        } else if (contact != null && !contact.process().equals(remoteProcess())) {
            throw new LinkRefusedException(
                    Cause.IDENTITY, "it is " + remoteProcess() + " and not " + contact.process() + ".");
        }
        verifyClock(acceptorGreeting, helloSentAt, now);
        return new Frame.Proof(proof(Role.DIALER));
    }

    Frame.Welcome respond(Frame.Hello hello, Moment now) throws LinkRefusedException {
        dialerGreeting = hello.greeting();
        // Refuse before checking the proof: none of this is secret, and the reason helps to fix the configuration
        readGreeting(dialerGreeting);
        verifyClock(dialerGreeting, null, now);
        if (usesDiscovery()) {
            acceptDiscovered(dialerGreeting);
        } else {
            rank = Route.directionRank(remoteProcess().nodeId(), node);
        }
        acceptorGreeting = createGreeting(now);
        return new Frame.Welcome(acceptorGreeting, proof(Role.ACCEPTOR));
    }

    private void acceptDiscovered(Greeting hello) throws LinkRefusedException {
        String addressee = hello.fields().getOrDefault(Greeting.TO, "a listed member");
        if (!addressee.equals(local.self().toString())) {
            String reason = remoteProcess() + " expected " + addressee + " at an address that now belongs to "
                    + local.self() + ".";
            // The dialer has not learned of a restart yet
            throw addressee.startsWith(node + "/")
                    ? LinkRefusedException.temporary(reason)
                    : new LinkRefusedException(
                            Cause.IDENTITY,
                            reason + " If this persists, give each instance its own"
                                    + " coordination.peers.advertise.");
        }
        rank = hello.getRequired(Greeting.RANK, Integer::valueOf);
        resolveContact(remoteProcess());
    }

    private void resolveContact(ProcessId remoteProcess) throws LinkRefusedException {
        Contact found = Objects.requireNonNull(local.contacts()).apply(remoteProcess);
        if (found == null) {
            throw LinkRefusedException.temporary(local.self() + " has not found " + remoteProcess + " in its store.");
        } else if (found.encryption() instanceof Encryption.Impossible impossible) {
            throw new LinkRefusedException(Cause.SECRET, impossible.reason());
        }
        contact = found;
        secret = found.secret();
    }

    /** Returns the cipher to use after the hello. */
    LinkCipher cipherAfterHello(Role role) throws LinkRefusedException {
        return contact != null && contact.encryption() instanceof Encryption.Tls tls
                ? new TlsCipher(tls.peer(), role, hasCertificate)
                : LinkCipher.NONE;
    }

    ProcessId remoteProcess() {
        return Objects.requireNonNull(remoteProcess);
    }

    boolean usesDiscovery() {
        return local.contacts() != null;
    }

    boolean isSameGroup() {
        return local.group()
                .equals(Objects.requireNonNull(remoteGreeting).fields().get(Greeting.GROUP));
    }

    /** Returns the names of the destinations for which the remote end has a receiver. */
    List<String> remoteReceivers() {
        String names = Objects.requireNonNull(remoteGreeting).fields().get(Greeting.RECEIVERS);
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    private Greeting createGreeting(Moment now) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(Greeting.CLUSTER, local.cluster());
        fields.put(Greeting.NODE, node);
        fields.put(Greeting.INCARNATION, Long.toString(local.self().incarnation()));
        fields.put(Greeting.GROUP, local.group());
        fields.put(
                Greeting.VERSIONS,
                local.versions().stream().map(String::valueOf).collect(Collectors.joining(",")));
        fields.put(Greeting.CLOCK, Long.toString(now.micros()));
        fields.put(Greeting.NONCE, local.nonces().get());
        if (!local.receivers().isEmpty()) {
            fields.put(
                    Greeting.RECEIVERS,
                    local.receivers().stream()
                            .map(Destination::name)
                            .sorted()
                            .limit(MAXIMUM_RECEIVERS)
                            .collect(Collectors.joining(",")));
        }
        Route route = local.route();
        if (route != null) {
            fields.put(Greeting.TO, String.valueOf(route.process));
            fields.put(Greeting.RANK, Integer.toString(route.rank));
        }
        return Greeting.of(fields);
    }

    private void readGreeting(Greeting remoteGreeting) throws LinkRefusedException {
        this.remoteGreeting = remoteGreeting;
        String cluster = remoteGreeting.getRequired(Greeting.CLUSTER);
        if (!cluster.equals(local.cluster())) {
            throw new LinkRefusedException(
                    Cause.CLUSTER,
                    "it belongs to cluster \"" + cluster + "\", but " + node + " belongs to \"" + local.cluster()
                            + (usesDiscovery()
                                    ? "\". The address now belongs to another application."
                                            + " If this persists, check coordination.peers.advertise."
                                    : "\". Give all instances the same coordination.peers.cluster, or change the members"
                                            + " of this instance."));
        }
        remoteProcess = remoteGreeting.process();
        remoteGreeting.getRequired(Greeting.NONCE);
        version = highestCommonVersion(remoteGreeting);
        if (remoteProcess().nodeId().equals(node)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "both ends are " + node + ", as " + remoteProcess() + " and " + local.self()
                            + ". Give each instance its own coordination.node-id and its own address.");
        }
    }

    private int highestCommonVersion(Greeting remoteGreeting) throws LinkRefusedException {
        OptionalInt highest = remoteGreeting.getRequired(
                Greeting.VERSIONS,
                text -> Arrays.stream(text.split(",", -1))
                        .mapToInt(Integer::parseInt)
                        .filter(local.versions()::contains)
                        .max());
        if (highest.isEmpty()) {
            throw new LinkRefusedException(
                    Cause.VERSION,
                    "it supports protocol versions " + remoteGreeting.getRequired(Greeting.VERSIONS) + ", but " + node
                            + " supports " + local.versions() + ". Update one release at a time.");
        }
        return highest.getAsInt();
    }

    /**
     * Refuses a remote end whose clock differs too much from the local clock.
     *
     * @param requestedAt the time at which the remote clock was requested, or null if it was not, in which case only a
     *     clock that is ahead can be detected
     */
    private void verifyClock(Greeting remoteGreeting, @Nullable Moment requestedAt, Moment now)
            throws LinkRefusedException {
        long remoteMicros = remoteGreeting.getRequired(Greeting.CLOCK, Long::valueOf);
        long ahead = remoteMicros - now.micros();
        long behind = requestedAt == null ? 0 : requestedAt.micros() - remoteMicros;
        long maxDifference = local.maxClockDifference().toNanos() / 1_000;
        if (Math.max(ahead, behind) > maxDifference) {
            throw new LinkRefusedException(
                    Cause.CLOCK,
                    "its clock is " + Math.max(ahead, behind) / 1_000 + (ahead > behind ? " ms ahead of" : " ms behind")
                            + " that of " + node + ", but only " + maxDifference / 1_000
                            + " ms are allowed. Synchronize the clocks of the machines (NTP), or raise"
                            + " coordination.peers.max-clock-difference on all instances.");
        }
    }

    /** Returns the proof for a role, or an empty string if there is no secret. */
    private String proof(Role role) {
        Greeting hello = Objects.requireNonNull(dialerGreeting);
        Greeting welcome = Objects.requireNonNull(acceptorGreeting);
        return secret == null ? "" : secret.proof(role, hello, welcome);
    }

    void verifyProof(String proof, Role role) throws LinkRefusedException {
        // Compare in constant time
        if (secret != null && !MessageDigest.isEqual(proof(role).getBytes(UTF_8), proof.getBytes(UTF_8))) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it does not know the secret of " + node
                            + ". Give all instances the same coordination.peers.secret.");
        }
    }
}
