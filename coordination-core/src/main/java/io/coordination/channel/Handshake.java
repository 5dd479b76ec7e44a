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
 * Verifies that the remote end of a pipe belongs to this cluster. Each proof covers both greetings, and therefore a
 * nonce from the other end, so a proof for one pipe is invalid on any other.
 */
final class Handshake {

    /** The number of receiver names that fit into one greeting field. */
    private static final int MAXIMUM_RECEIVERS = 31;

    private final LinkIdentity own;
    private final String node;
    private @Nullable Greeting dialer;
    private @Nullable Greeting acceptor;
    private @Nullable Greeting theirs;
    private @Nullable ProcessId other;
    private @Nullable Secret secret;

    /** The discovered contact, or null for a link between listed instances. */
    private @Nullable Contact contact;

    private boolean isCertified;
    int version;
    int rank;
    private Moment greeted = new Moment(0, 0);

    Handshake(LinkIdentity own) {
        this.own = own;
        this.node = own.self().nodeId();
        this.secret = own.secret();
    }

    /** Refuses a pipe that has neither certificates nor a secret. */
    void requireProvable(boolean certified) throws LinkRefusedException {
        isCertified = certified;
        if (secret == null && own.contacts() == null && !certified) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it presented no certificate, and no secret is configured." + " Set coordination.peers.secret, or set coordination.peers.ssl.bundle and use wss" + " addresses.");
        }
    }

    Frame.Hello hello(Moment now) throws LinkRefusedException {
        Route route = own.route();
        if (route != null) {
            find(Objects.requireNonNull(route.process));
        }
        greeted = now;
        dialer = greeting(now);
        return new Frame.Hello(dialer);
    }

    Frame.Proof answer(Frame.Welcome welcome, String expected, Moment now) throws LinkRefusedException {
        acceptor = welcome.greeting();
        Route route = own.route();
        rank = route != null ? route.rank : Route.direction(node, expected);
        require(welcome.proof(), Role.ACCEPTOR);
        learn(acceptor);
        if (!process().nodeId().equals(expected)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "it is " + process().nodeId() + " and not " + expected + ". Give each instance its own address in coordination.peers.members.");
        }
        requireContact(acceptor);
        requireClock(acceptor, greeted, now);
        return new Frame.Proof(proof(Role.DIALER));
    }

    Frame.Welcome answer(Frame.Hello hello, Moment now) throws LinkRefusedException {
        dialer = hello.greeting();
        // Refuse before checking the proof: none of this is secret, and the reason helps to fix the configuration
        learn(dialer);
        requireClock(dialer, null, now);
        if (own.contacts() != null) {
            acceptDiscovered(dialer);
        } else {
            rank = Route.direction(process().nodeId(), node);
        }
        acceptor = greeting(now);
        return new Frame.Welcome(acceptor, proof(Role.ACCEPTOR));
    }

    private void acceptDiscovered(Greeting hello) throws LinkRefusedException {
        String to = hello.fields().getOrDefault(Greeting.TO, "a listed member");
        if (!to.equals(own.self().toString())) {
            String reason = process() + " expected " + to + " at an address that now belongs to " + own.self() + ".";
            // The dialer has not learned of a restart yet
            throw to.startsWith(node + "/")
                    ? LinkRefusedException.forNow(reason)
                    : new LinkRefusedException(
                            Cause.IDENTITY,
                            reason + " If this persists, give each instance its own" + " coordination.peers.advertise.");
        }
        rank = hello.required(Greeting.RANK, Integer::valueOf);
        find(process());
        requireContact(hello);
    }

    private void find(ProcessId process) throws LinkRefusedException {
        Contact found = Objects.requireNonNull(own.contacts()).apply(process);
        if (found == null) {
            throw LinkRefusedException.forNow(own.self() + " has not found " + process + " in its store.");
        } else if (found.encryption() instanceof Encryption.Impossible impossible) {
            throw new LinkRefusedException(Cause.SECRET, impossible.reason());
        } else if (found.encryption() instanceof Encryption.Legacy legacy
                && legacy.needsCertificates()
                && !isCertified) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "version 0.2 presents its certificate only on direct links with" + " coordination.peers.ssl.bundle. Set coordination.peers.ssl.legacy-cipher=true" + " during the update.");
        }
        contact = found;
        secret = found.secret();
    }

    /** Refuses a greeting that contradicts the registration of the remote end. */
    private void requireContact(Greeting theirs) throws LinkRefusedException {
        if (contact != null && !contact.process().equals(process())) {
            throw new LinkRefusedException(
                    Cause.IDENTITY, "it is " + process() + " and not " + contact.process() + ".");
        } else if (isLegacy() && theirs.fields().containsKey(Greeting.TLS)) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it supports TLS, but its registration has no TLS key." + " Find out who changed the registration in the store.");
        }
    }

    private boolean isLegacy() {
        return contact != null && contact.encryption() instanceof Encryption.Legacy;
    }

    /** Returns the cipher to use after the hello. */
    LinkCipher cipherAfterHello(Role role) throws LinkRefusedException {
        return contact != null && contact.encryption() instanceof Encryption.Tls tls
                ? new TlsCipher(tls.peer(), role, isCertified)
                : LinkCipher.NONE;
    }

    /** Returns the cipher to use once the link has been accepted. */
    LinkCipher cipherAfterAcceptance(Role role, LinkCipher before) {
        return contact == null || contact.encryption() instanceof Encryption.Tls
                ? before
                : new LegacyCipher(
                        contact.secret(), role, Objects.requireNonNull(dialer), Objects.requireNonNull(acceptor));
    }

    void check(Frame.Proof proof) throws LinkRefusedException {
        require(proof.proof(), Role.DIALER);
    }

    ProcessId process() {
        return Objects.requireNonNull(other);
    }

    boolean isWithDiscovered() {
        return own.contacts() != null;
    }

    boolean isSameGroup() {
        return own.group().equals(Objects.requireNonNull(theirs).fields().get(Greeting.GROUP));
    }

    /** Returns the names of the destinations for which the remote end has a receiver. */
    List<String> receivers() {
        return List.of(Objects.requireNonNull(theirs)
                .fields()
                .getOrDefault(Greeting.RECEIVERS, "")
                .split(",", -1));
    }

    private Greeting greeting(Moment now) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(Greeting.CLUSTER, own.cluster());
        fields.put(Greeting.NODE, node);
        fields.put(Greeting.INCARNATION, Long.toString(own.self().incarnation()));
        fields.put(Greeting.GROUP, own.group());
        fields.put(
                Greeting.VERSIONS, own.versions().stream().map(String::valueOf).collect(Collectors.joining(",")));
        fields.put(Greeting.CLOCK, Long.toString(now.micros()));
        fields.put(Greeting.NONCE, own.nonces().get());
        if (!own.receivers().isEmpty()) {
            fields.put(
                    Greeting.RECEIVERS,
                    own.receivers().stream()
                            .map(Destination::name)
                            .sorted()
                            .limit(MAXIMUM_RECEIVERS)
                            .collect(Collectors.joining(",")));
        }
        if (isLegacy()) {
            // Version 0.2 ignores this field. The proofs cover it, so two newer instances detect a downgrade to the
            // legacy cipher.
            fields.put(Greeting.TLS, "1.3");
        }
        Route route = own.route();
        if (route != null) {
            fields.put(Greeting.TO, String.valueOf(route.process));
            fields.put(Greeting.RANK, Integer.toString(route.rank));
        }
        return Greeting.of(fields);
    }

    private void learn(Greeting theirs) throws LinkRefusedException {
        this.theirs = theirs;
        String cluster = theirs.required(Greeting.CLUSTER);
        if (!cluster.equals(own.cluster())) {
            throw new LinkRefusedException(
                    Cause.CLUSTER,
                    "it belongs to cluster \"" + cluster + "\", but " + node + " belongs to \"" + own.cluster() + (own.contacts() != null ? "\". The address now belongs to another application." + " If this persists, check coordination.peers.advertise." : "\". Give all instances the same coordination.peers.cluster, or change the members" + " of this instance."));
        }
        other = theirs.process();
        theirs.required(Greeting.NONCE);
        version = highestCommon(theirs);
        if (process().nodeId().equals(node)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "both ends are " + node + ", as " + process() + " and " + own.self() + ". Give each instance its own coordination.node-id and its own address.");
        }
    }

    private int highestCommon(Greeting theirs) throws LinkRefusedException {
        OptionalInt highest = theirs.required(
                Greeting.VERSIONS,
                text -> Arrays.stream(text.split(",", -1))
                        .mapToInt(Integer::parseInt)
                        .filter(own.versions()::contains)
                        .max());
        if (highest.isEmpty()) {
            throw new LinkRefusedException(
                    Cause.VERSION,
                    "it supports protocol versions " + theirs.required(Greeting.VERSIONS) + ", but " + node + " supports " + own.versions() + ". Update one release at a time.");
        }
        return highest.getAsInt();
    }

    /**
     * @param requestedAt the time at which the remote clock was requested, or null if it was not, in which case only a
     *     clock that is ahead can be detected
     */
    private void requireClock(Greeting theirs, @Nullable Moment asked, Moment now) throws LinkRefusedException {
        long clock = theirs.required(Greeting.CLOCK, Long::valueOf);
        long ahead = clock - now.micros();
        long behind = asked == null ? 0 : asked.micros() - clock;
        long most = own.maxClockDifference().toNanos() / 1_000;
        if (Math.max(ahead, behind) > most) {
            throw new LinkRefusedException(
                    Cause.CLOCK,
                    "its clock is " + Math.max(ahead, behind) / 1_000 + (ahead > behind ? " ms ahead of" : " ms behind") + " that of " + node + ", but only " + most / 1_000 + " ms are allowed. Synchronize the clocks of the machines (NTP), or raise" + " coordination.peers.max-clock-difference on all instances.");
        }
    }

    /** Returns the proof for a role, or an empty string if there is no secret. */
    private String proof(Role whose) {
        Greeting hello = Objects.requireNonNull(dialer);
        Greeting welcome = Objects.requireNonNull(acceptor);
        return secret == null ? "" : secret.proof(whose, hello, welcome);
    }

    private void require(String proof, Role whose) throws LinkRefusedException {
        // Compare in constant time
        if (secret != null && !MessageDigest.isEqual(proof(whose).getBytes(UTF_8), proof.getBytes(UTF_8))) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it does not know the secret of " + node
                            + ". Give all instances the same coordination.peers.secret.");
        }
    }
}
