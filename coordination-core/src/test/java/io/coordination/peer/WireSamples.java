package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Named sample {@link PeerMessage}s for wire format tests: typical traffic between three voters, and edge cases. */
final class WireSamples {

    /** A time in the summer of 2026. */
    private static final long BASE_TIME_MICROS = 1_783_000_000_000_000L;

    private static final long BASE_TIME_MILLIS = BASE_TIME_MICROS / 1_000;
    private static final long FINGERPRINT = 0x0123_4567_89AB_CDEFL;

    static final ProcessId BOX_A = new ProcessId("box-a", BASE_TIME_MILLIS - 7_300_000);
    private static final ProcessId BOX_B = new ProcessId("box-b", BASE_TIME_MILLIS - 7_200_000);
    private static final ProcessId BOX_C = new ProcessId("box-c", BASE_TIME_MILLIS - 7_100_000);
    private static final Resource SEAT = Resource.of("seat", "A-12");

    /** Two hours after the process started. */
    private static final Moment TIMESTAMP = new Moment(7_300_000_123_456L, BASE_TIME_MICROS);

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Ticket TICKET = new Ticket(BASE_TIME_MICROS - 40, BOX_A);
    private static final long TOKEN_BASE = BASE_TIME_MICROS - 25;
    private static final Map<String, Long> VOTERS =
            Map.of("box-a", BOX_A.incarnation(), "box-b", BOX_B.incarnation(), "box-c", BOX_C.incarnation());

    private static final SortedMap<String, Envelope> ALL = new TreeMap<>();

    static {
        addFromA("ask, first", Envelope.ANY, new Ask(SEAT, TIMESTAMP, TICKET, TOKEN_BASE, LEASE, false, false));
        addFromA(
                "ask, held",
                Envelope.ANY,
                new Ask(SEAT, timestampPlusMillis(3_333), TICKET, TOKEN_BASE, LEASE, true, false));
        addFromA(
                "ask, yields",
                Envelope.ANY,
                new Ask(SEAT, timestampPlusMillis(2), TICKET, TOKEN_BASE, LEASE, false, true));
        addFromA("free", Envelope.ANY, new Free(SEAT, timestampPlusMillis(800), null));
        addFromA("free, for another", Envelope.ANY, new Free(SEAT, timestampPlusMillis(800), "box-c"));
        addFromB("grant", new Grant(SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE), TOKEN_BASE, false));
        addFromB("grant, others wait", new Grant(SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE), TOKEN_BASE, true));
        addFromB(
                "queued, behind the voter itself",
                new Queued(
                        SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE - 9), Duration.ofMillis(9_876), BOX_B, true));
        addFromB(
                "queued, behind another",
                new Queued(
                        SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE - 9), Duration.ofMillis(9_876), BOX_C, false));
        addFromB(
                "queued, behind nobody",
                new Queued(SEAT, TIMESTAMP, new Standing(VOTERS, 0), Duration.ZERO, null, false));
        addFromB("stale", new Stale(SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE + 70)));
        addFromB(
                "wanted",
                new Wanted(
                        SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE), new Ticket(BASE_TIME_MICROS - 60, BOX_C)));
        addFromB(
                "wanted by the voter",
                new Wanted(SEAT, TIMESTAMP, new Standing(VOTERS, TOKEN_BASE), new Ticket(BASE_TIME_MICROS, BOX_B)));
        addFromA("read", Envelope.ANY, new Read(3));
        addFromB("state, empty", new State(3, new Standing(VOTERS, 0), false, null, 0, 1, List.of()));
        addFromB(
                "state, recovering after a cold start",
                new State(4, new Standing(Map.of(), TOKEN_BASE), true, VOTERS, 0, 1, List.of()));
        addFromB(
                "state, second of three parts",
                new State(
                        3,
                        new Standing(VOTERS, TOKEN_BASE),
                        false,
                        null,
                        1,
                        3,
                        List.of(
                                new KnownLease(SEAT, BOX_A, TIMESTAMP, TICKET, Duration.ofMillis(7_000)),
                                new KnownLease(
                                        Resource.named("report"),
                                        BOX_B,
                                        timestampPlusMillis(-100),
                                        new Ticket(BASE_TIME_MICROS - 200_000, BOX_B),
                                        Duration.ofNanos(1)),
                                new KnownLease(
                                        Resource.of("Sitz", "Empore, 3. Reihe, Stuhl für 界"),
                                        null,
                                        timestampPlusMillis(-9_000),
                                        new Ticket(BASE_TIME_MICROS - 9_100_000, BOX_C),
                                        Duration.ofMillis(900)))));
        addFromB("refused", new Refused("box-b refuses: the queue for \"seat\" [A-12] is full"));
        addFromB("refused, without words", new Refused(""));
        addEdgeCase(
                "edge, highest numbers",
                Long.MAX_VALUE,
                new Ask(
                        Resource.of("x", "\uD83D\uDD11"),
                        new Moment(Long.MAX_VALUE, Long.MAX_VALUE),
                        new Ticket(Long.MIN_VALUE, BOX_A),
                        MessageWriter.MAX_BASE,
                        MessageWriter.MAX_DURATION,
                        true,
                        true));
        addEdgeCase(
                "edge, lowest numbers",
                0,
                new Ask(
                        Resource.named("x"),
                        new Moment(0, Long.MIN_VALUE),
                        new Ticket(Long.MAX_VALUE, BOX_A),
                        0,
                        Duration.ZERO,
                        false,
                        false));
    }

    private WireSamples() {}

    static SortedMap<String, Envelope> all() {
        return ALL;
    }

    static Envelope named(String name) {
        Envelope envelope = ALL.get(name);
        if (envelope == null) {
            throw new IllegalArgumentException("There is no sample \"" + name + "\".");
        }
        return envelope;
    }

    private static void addFromA(String name, long incarnation, PeerMessage message) {
        ALL.put(name, new Envelope(BOX_A, "box-b", incarnation, FINGERPRINT, message));
    }

    private static void addFromB(String name, PeerMessage message) {
        ALL.put(name, new Envelope(BOX_B, "box-a", BOX_A.incarnation(), FINGERPRINT, message));
    }

    private static void addEdgeCase(String name, long incarnation, PeerMessage message) {
        ALL.put(name, new Envelope(BOX_A, "box-b", incarnation, -1, message));
    }

    private static Moment timestampPlusMillis(long millis) {
        return new Moment(TIMESTAMP.nanos() + millis * 1_000_000, TIMESTAMP.micros() + millis * 1_000);
    }
}
