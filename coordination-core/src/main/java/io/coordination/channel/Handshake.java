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
        if (secret == null && own.secrets() == null && !certified) {
            throw new LinkRefusedException(
                    Cause.SECRET,
                    "it showed no certificate, and there is no secret. Set coordination.peers.secret,"
                            + " or coordination.peers.ssl.bundle and addresses that begin with wss.");
        }
    }

    Frame.Hello hello(Moment now) {
        greeted = now;
        dialer = greeting(now);
        return new Frame.Hello(dialer);
    }

    Frame.Proof answer(Frame.Welcome welcome, String expected, Moment now) throws LinkRefusedException {
        acceptor = welcome.greeting();
        Route route = own.route();
        if (route != null) {
            rank = route.rank;
            findSecret(Objects.requireNonNull(route.process));
        } else {
            rank = Route.direction(node, expected);
        }
        require(welcome.proof(), Role.ACCEPTOR);
        learn(acceptor);
        if (!process().nodeId().equals(expected)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "it is " + process().nodeId() + " and not " + expected
                            + ". Give each node its own address in coordination.peers.members.");
        }
        requireClock(acceptor, greeted, now);
        return new Frame.Proof(proof(Role.DIALER));
    }

    Frame.Welcome answer(Frame.Hello hello, Moment now) throws LinkRefusedException {
        dialer = hello.greeting();
        acceptor = greeting(now);
        // Refused before the proof: nothing of this is secret, and the reason helps to correct the configuration
        learn(dialer);
        requireClock(dialer, null, now);
        if (own.secrets() != null) {
            acceptDiscovered(dialer);
        } else {
            rank = Route.direction(process().nodeId(), node);
        }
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
        findSecret(process());
    }

    private void findSecret(ProcessId with) throws LinkRefusedException {
        secret = Objects.requireNonNull(own.secrets()).apply(with);
        if (secret == null) {
            throw LinkRefusedException.forNow(own.self() + " has not found " + with + " in its store.");
        }
    }

    /** The cipher for the messages of one end; null between listed nodes. */
    @Nullable
    MessageCipher cipher(Role sender) {
        return own.secrets() == null || secret == null
                ? null
                : new MessageCipher(
                        secret.key(sender, Objects.requireNonNull(dialer), Objects.requireNonNull(acceptor)));
    }

    void check(Frame.Proof proof) throws LinkRefusedException {
        require(proof.proof(), Role.DIALER);
    }

    ProcessId process() {
        return Objects.requireNonNull(other);
    }

    boolean isWithDiscovered() {
        return own.secrets() != null;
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
                            + (own.secrets() != null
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
