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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Generates valid messages of every kind from a seed, with values that range from typical to extreme. */
final class RandomMessages {

    /** Characters of one to four bytes in UTF-8, including the replacement character. */
    private static final int[] CHARACTERS = {'a', 'Z', '-', ' ', 'é', 'ß', '界', 0xFFFD, 0xFFFF, 0x1F511, 0x10FFFF};

    private final SplittableRandom random;
    private final ProcessId from;
    private final List<Supplier<PeerMessage>> kinds = List.of(
            this::ask,
            this::free,
            this::grant,
            this::queued,
            this::stale,
            this::wanted,
            this::read,
            this::state,
            this::refused);

    RandomMessages(long seed) {
        this.random = new SplittableRandom(seed);
        this.from = process();
    }

    int kinds() {
        return kinds.size();
    }

    Envelope next() {
        return next(random.nextInt(kinds.size()));
    }

    Envelope next(int kind) {
        long incarnation = random.nextInt(3) == 0 ? Envelope.ANY : natural(Long.MAX_VALUE);
        return new Envelope(
                from, "here", incarnation, random.nextLong(), kinds.get(kind).get());
    }

    private Ask ask() {
        Ticket ticket = new Ticket(anyLong(), from);
        return new Ask(resource(), moment(), ticket, base(), duration(), randomBoolean(), randomBoolean());
    }

    private Free free() {
        return new Free(resource(), moment(), randomBoolean() ? process().nodeId() : null);
    }

    private Grant grant() {
        return new Grant(resource(), moment(), standing(), base(), randomBoolean());
    }

    private Queued queued() {
        return new Queued(resource(), moment(), standing(), duration(), processOrNull(), randomBoolean());
    }

    private Stale stale() {
        return new Stale(resource(), moment(), standing());
    }

    private Wanted wanted() {
        return new Wanted(resource(), moment(), standing(), ticket());
    }

    private Read read() {
        return new Read(natural(Long.MAX_VALUE));
    }

    private State state() {
        int parts = 1 + (int) natural(State.MAX_PARTS - 1);
        List<KnownLease> leases = new ArrayList<>();
        for (int remaining = random.nextInt(12); remaining > 0; remaining--) {
            leases.add(lease());
        }
        return new State(
                natural(Long.MAX_VALUE),
                standing(),
                randomBoolean(),
                randomBoolean() ? incarnations() : null,
                (int) natural(parts - 1),
                parts,
                leases);
    }

    private Refused refused() {
        return new Refused(text(0, randomBoolean() ? 80 : MessageWriter.MAX_REASON_LENGTH));
    }

    private KnownLease lease() {
        ProcessId owner = processOrNull();
        Ticket ticket = owner != null && randomBoolean() ? new Ticket(anyLong(), owner) : ticket();
        return new KnownLease(resource(), owner, moment(), ticket, duration());
    }

    private Resource resource() {
        int name = 1 + (int) natural(Resource.LONGEST - 1);
        return Resource.of(text(1, name), text(0, Resource.LONGEST - name));
    }

    private @Nullable ProcessId processOrNull() {
        return randomBoolean() ? process() : null;
    }

    private ProcessId process() {
        return from != null && random.nextInt(4) == 0
                ? from
                : new ProcessId(text(1, ProcessId.LONGEST_NODE_ID), natural(Long.MAX_VALUE));
    }

    private Ticket ticket() {
        return new Ticket(anyLong(), process());
    }

    private Moment moment() {
        return new Moment(natural(Long.MAX_VALUE), anyLong());
    }

    private Standing standing() {
        return new Standing(incarnations(), base());
    }

    private Map<String, Long> incarnations() {
        Map<String, Long> incarnations = new HashMap<>();
        for (int remaining = (int) natural(PeerGroup.MAX_VOTERS); remaining > 0; remaining--) {
            incarnations.put(process().nodeId(), natural(Long.MAX_VALUE));
        }
        return incarnations;
    }

    private long base() {
        return natural(MessageWriter.MAX_BASE);
    }

    private Duration duration() {
        return Duration.ofNanos(natural(MessageWriter.MAX_DURATION.toNanos()));
    }

    /** Returns a non-negative number of any bit length, biased toward zero and the maximum. */
    private long natural(long max) {
        int kind = random.nextInt(8);
        if (kind == 0) {
            return 0;
        }
        return kind == 1 ? max : Math.min(max, random.nextLong() >>> 1 + random.nextInt(63));
    }

    private long anyLong() {
        return randomBoolean() ? natural(Long.MAX_VALUE) : -1 - natural(Long.MAX_VALUE);
    }

    private boolean randomBoolean() {
        return random.nextBoolean();
    }

    /** Returns a random string, which starts with a visible character unless it may be empty. */
    private String text(int min, int max) {
        int length = min + (int) natural(max - min);
        StringBuilder text = new StringBuilder(min == 0 ? "" : "x");
        while (text.length() < length) {
            int character = CHARACTERS[random.nextInt(CHARACTERS.length)];
            text.appendCodePoint(text.length() + Character.charCount(character) > length ? 'y' : character);
        }
        return text.toString();
    }
}
