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
 * Checks that the other end of a pipe belongs to this cluster. Each proof covers both greetings, and so a random number of the other end: a
 * proof of one pipe is invalid on another.
 */
final class Handshake {

    /** So many names fit into one field of a greeting. */
    private static final int MAXIMUM_RECEIVERS = 31;

    private final LinkIdentity own;
    private final String node;
    private @Nullable Greeting dialer;
    private @Nullable Greeting acceptor;
    private @Nullable Greeting theirs;
    private @Nullable ProcessId other;
    private @Nullable Secret secret;

    /** Null between listed nodes. */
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

    /** Refuses a pipe without certificates if there is no secret either. */
    void requireProvable(boolean certified) throws LinkRefusedException {
        isCertified = certified;
        if (secret == null && own.contacts() == null && !certified) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it showed no certificate, and there is no secret. Set coordination.peers.secret,"
                            + " or coordination.peers.ssl.bundle and addresses that begin with wss.");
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
                    "it is " + process().nodeId() + " and not " + expected
                            + ". Give each node its own address in coordination.peers.members.");
        }
        requireContact(acceptor);
        requireClock(acceptor, greeted, now);
        return new Frame.Proof(proof(Role.DIALER));
    }

    Frame.Welcome answer(Frame.Hello hello, Moment now) throws LinkRefusedException {
        dialer = hello.greeting();
        // Refused before the proof: nothing of this is secret, and the reason helps to correct the configuration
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
            String reason = process() + " looks for " + to + " at an address that belongs to " + own.self() + " now.";
            // The dialer has not heard of a restart yet
            throw to.startsWith(node + "/")
                    ? LinkRefusedException.forNow(reason)
                    : new LinkRefusedException(
                            Cause.IDENTITY,
                            reason + " If this goes on, give each instance its own coordination.peers.advertise.");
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
                    "release 0.2 shows its certificate only on direct links with coordination.peers.ssl.bundle."
                            + " Set coordination.peers.ssl.legacy-cipher=true during the update.");
        }
        contact = found;
        secret = found.secret();
    }

    /** Refuses a greeting that contradicts the registration of the other end. */
    private void requireContact(Greeting theirs) throws LinkRefusedException {
        if (contact != null && !contact.process().equals(process())) {
            throw new LinkRefusedException(
                    Cause.IDENTITY, "it is " + process() + " and not " + contact.process() + ".");
        } else if (isLegacy() && theirs.fields().containsKey(Greeting.TLS)) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it knows TLS, but its registration has no key for TLS. Find out who has changed it in the store.");
        }
    }

    private boolean isLegacy() {
        return contact != null && contact.encryption() instanceof Encryption.Legacy;
    }

    /** The cipher from the hello on. */
    LinkCipher cipherAfterHello(Role role) throws LinkRefusedException {
        return contact != null && contact.encryption() instanceof Encryption.Tls tls
                ? new TlsCipher(tls.peer(), role, isCertified)
                : LinkCipher.NONE;
    }

    /** The cipher from the acceptance on. */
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

    /** The names of the destinations for which the other end has a receiver. */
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
            // Release 0.2 ignores this. The proofs cover it, so two newer copies notice if they are made to use the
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
                    "it is of cluster \"" + cluster + "\", and " + node + " of \"" + own.cluster()
                            + (own.contacts() != null
                                    ? "\". The address belongs to another application now. If this goes on, check coordination.peers.advertise."
                                    : "\". Give all instances the same coordination.peers.cluster, or this one other members."));
        }
        other = theirs.process();
        theirs.required(Greeting.NONCE);
        version = highestCommon(theirs);
        if (process().nodeId().equals(node)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "both ends are " + node + ", as " + process() + " and " + own.self()
                            + ". Give each instance its own coordination.node-id, and each node its own address.");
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
                    "it speaks versions " + theirs.required(Greeting.VERSIONS) + " of the protocol, and " + node
                            + " speaks " + own.versions() + ". Update one release after another.");
        }
        return highest.getAsInt();
    }

    /** @param asked when the other end was asked for its clock; null if it was not. Then only a clock that is ahead is found. */
    private void requireClock(Greeting theirs, @Nullable Moment asked, Moment now) throws LinkRefusedException {
        long clock = theirs.required(Greeting.CLOCK, Long::valueOf);
        long ahead = clock - now.micros();
        long behind = asked == null ? 0 : asked.micros() - clock;
        long most = own.maxClockDifference().toNanos() / 1_000;
        if (Math.max(ahead, behind) > most) {
            throw new LinkRefusedException(
                    Cause.CLOCK,
                    "its clock is " + Math.max(ahead, behind) / 1_000 + (ahead > behind ? " ms ahead of" : " ms behind")
                            + " that of " + node + ", and " + most / 1_000
                            + " ms are allowed. Synchronise the clocks of the machines"
                            + " (NTP), or raise coordination.peers.max-clock-difference on all instances.");
        }
    }

    /** Empty if there is no secret. */
    private String proof(Role whose) {
        Greeting hello = Objects.requireNonNull(dialer);
        Greeting welcome = Objects.requireNonNull(acceptor);
        return secret == null ? "" : secret.proof(whose, hello, welcome);
    }

    private void require(String proof, Role whose) throws LinkRefusedException {
        // Takes the same time for every wrong proof
        if (secret != null && !MessageDigest.isEqual(proof(whose).getBytes(UTF_8), proof.getBytes(UTF_8))) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it does not know the secret of " + node
                            + ". Give all instances the same coordination.peers.secret.");
        }
    }
}
