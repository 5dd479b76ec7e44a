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

/** Generates valid {@link PeerMessage}s of every kind from a seed, with values that range from typical to extreme. */
final class RandomMessages {

    /** Characters of one to four bytes in UTF-8, including the replacement character. */
    private static final int[] CHARACTERS = {'a', 'Z', '-', ' ', 'é', 'ß', '界', 0xFFFD, 0xFFFF, 0x1F511, 0x10FFFF};

    private final SplittableRandom random;
    private final ProcessId from;
    private final List<Supplier<PeerMessage>> kinds = List.of(
            this::randomAsk,
            this::randomFree,
            this::randomGrant,
            this::randomQueued,
            this::randomStale,
            this::randomWanted,
            this::randomRead,
            this::randomState,
            this::randomRefused);

    RandomMessages(long seed) {
        this.random = new SplittableRandom(seed);
        this.from = randomProcess();
    }

    int kindCount() {
        return kinds.size();
    }

    Envelope next() {
        return next(random.nextInt(kinds.size()));
    }

    Envelope next(int kind) {
        long incarnation = random.nextInt(3) == 0 ? Envelope.ANY : randomNonNegative(Long.MAX_VALUE);
        return new Envelope(
                from, "here", incarnation, random.nextLong(), kinds.get(kind).get());
    }

    private Ask randomAsk() {
        Ticket ticket = new Ticket(randomLong(), from);
        return new Ask(
                randomResource(),
                randomMoment(),
                ticket,
                randomTokenBase(),
                randomDuration(),
                randomBoolean(),
                randomBoolean());
    }

    private Free randomFree() {
        return new Free(
                randomResource(),
                randomMoment(),
                randomBoolean() ? randomProcess().nodeId() : null);
    }

    private Grant randomGrant() {
        return new Grant(randomResource(), randomMoment(), randomStanding(), randomTokenBase(), randomBoolean());
    }

    private Queued randomQueued() {
        return new Queued(
                randomResource(),
                randomMoment(),
                randomStanding(),
                randomDuration(),
                randomProcessOrNull(),
                randomBoolean());
    }

    private Stale randomStale() {
        return new Stale(randomResource(), randomMoment(), randomStanding());
    }

    private Wanted randomWanted() {
        return new Wanted(randomResource(), randomMoment(), randomStanding(), randomTicket());
    }

    private Read randomRead() {
        return new Read(randomNonNegative(Long.MAX_VALUE));
    }

    private State randomState() {
        int parts = 1 + (int) randomNonNegative(State.MAX_PARTS - 1);
        List<KnownLease> leases = new ArrayList<>();
        for (int remaining = random.nextInt(12); remaining > 0; remaining--) {
            leases.add(randomLease());
        }
        return new State(
                randomNonNegative(Long.MAX_VALUE),
                randomStanding(),
                randomBoolean(),
                randomBoolean() ? randomIncarnations() : null,
                (int) randomNonNegative(parts - 1),
                parts,
                leases);
    }

    private Refused randomRefused() {
        return new Refused(randomText(0, randomBoolean() ? 80 : MessageWriter.MAX_REASON_LENGTH));
    }

    private KnownLease randomLease() {
        ProcessId owner = randomProcessOrNull();
        Ticket ticket = owner != null && randomBoolean() ? new Ticket(randomLong(), owner) : randomTicket();
        return new KnownLease(randomResource(), owner, randomMoment(), ticket, randomDuration());
    }

    private Resource randomResource() {
        int nameLength = 1 + (int) randomNonNegative(Resource.LONGEST - 1);
        return Resource.of(randomText(1, nameLength), randomText(0, Resource.LONGEST - nameLength));
    }

    private @Nullable ProcessId randomProcessOrNull() {
        return randomBoolean() ? randomProcess() : null;
    }

    private ProcessId randomProcess() {
        return from != null && random.nextInt(4) == 0
                ? from
                : new ProcessId(randomText(1, ProcessId.LONGEST_NODE_ID), randomNonNegative(Long.MAX_VALUE));
    }

    private Ticket randomTicket() {
        return new Ticket(randomLong(), randomProcess());
    }

    private Moment randomMoment() {
        return new Moment(randomNonNegative(Long.MAX_VALUE), randomLong());
    }

    private Standing randomStanding() {
        return new Standing(randomIncarnations(), randomTokenBase());
    }

    private Map<String, Long> randomIncarnations() {
        Map<String, Long> incarnations = new HashMap<>();
        for (int remaining = (int) randomNonNegative(PeerGroup.MAX_VOTERS); remaining > 0; remaining--) {
            incarnations.put(randomProcess().nodeId(), randomNonNegative(Long.MAX_VALUE));
        }
        return incarnations;
    }

    private long randomTokenBase() {
        return randomNonNegative(MessageWriter.MAX_BASE);
    }

    private Duration randomDuration() {
        return Duration.ofNanos(randomNonNegative(MessageWriter.MAX_DURATION.toNanos()));
    }

    /** Returns a non-negative number of any bit length, biased toward zero and the maximum. */
    private long randomNonNegative(long max) {
        int kind = random.nextInt(8);
        if (kind == 0) {
            return 0;
        }
        return kind == 1 ? max : Math.min(max, random.nextLong() >>> 1 + random.nextInt(63));
    }

    private long randomLong() {
        return randomBoolean() ? randomNonNegative(Long.MAX_VALUE) : -1 - randomNonNegative(Long.MAX_VALUE);
    }

    private boolean randomBoolean() {
        return random.nextBoolean();
    }

    /** Returns a random string, which starts with a visible character unless it may be empty. */
    private String randomText(int min, int max) {
        int length = min + (int) randomNonNegative(max - min);
        StringBuilder text = new StringBuilder(min == 0 ? "" : "x");
        while (text.length() < length) {
            int character = CHARACTERS[random.nextInt(CHARACTERS.length)];
            text.appendCodePoint(text.length() + Character.charCount(character) > length ? 'y' : character);
        }
        return text.toString();
    }
}
