package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutWanted;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.Wanted;
import io.coordination.channel.Body;
import io.coordination.channel.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes a {@link SyncMessage} or a {@link Cut} in version 1 of the wire format; see {@code docs/wire.md}. */
final class SyncWriter extends WireWriter {

    static final int PUBLISHED = 0;
    static final int DIGEST = 1;
    static final int WANTED = 2;
    static final int FORGOTTEN = 3;
    static final int CUT_WANTED = 4;
    static final int CUT_PART = 5;

    // Whether an encoded process is the sender of the message or another process
    static final int SENDER = 0;
    static final int OTHER = 1;

    // Indexed by wire value
    static final List<Guarantee> GUARANTEES = List.of(Guarantee.ACCEPTED, Guarantee.DELIVERED, Guarantee.HANDLED);
    static final List<Presence> PRESENCES = List.of(Presence.NOT_LINKED, Presence.LINKED, Presence.OVER);
    static final List<Phase> PHASES = List.of(Phase.JOINING, Phase.JOINED, Phase.RESYNCING, Phase.LEAVING);

    /** The typical length of a message without its payload. */
    private static final int OVERHEAD = 128;

    private final ProcessId self;

    private SyncWriter(ProcessId self, int longest, int expected) {
        super(longest, expected);
        this.self = self;
    }

    static Body write(ProcessId self, SyncMessage message) {
        int payload =
                message instanceof Published published ? published.payload().length() : 0;
        SyncWriter to = new SyncWriter(self, Body.LONGEST, OVERHEAD + payload);
        if (message instanceof Published published) {
            to.published(published);
        } else if (message instanceof Digest digest) {
            to.digest(digest);
        } else if (message instanceof Wanted wanted) {
            to.wanted(wanted);
        } else if (message instanceof Forgotten forgotten) {
            to.octet(FORGOTTEN);
            to.id(forgotten.sender(), forgotten.last());
        } else if (message instanceof CutWanted wanted) {
            to.octet(CUT_WANTED);
            to.signed(wanted.attempt());
            to.number(wanted.part(), SyncMessage.MOST_PARTS);
            to.numbers(wanted.delivered());
        } else if (message instanceof CutPart part) {
            to.octet(CUT_PART);
            to.signed(part.attempt());
            to.number(part.part(), SyncMessage.MOST_PARTS);
            to.number(part.parts(), SyncMessage.MOST_PARTS);
            to.bytes(part.bytes());
        }
        return to.body();
    }

    static byte[] write(ProcessId self, Cut cut) {
        SyncWriter to = new SyncWriter(self, SyncMessage.LARGEST_CUT, OVERHEAD);
        to.numbers(cut.begin());
        to.numbers(cut.over());
        to.numbers(cut.delivered());
        to.number(cut.snapshots().size(), Integer.MAX_VALUE);
        new TreeMap<>(cut.snapshots()).forEach((subscriber, bytes) -> {
            to.text(subscriber, Topics.LONGEST);
            to.bytes(bytes);
        });
        return to.toBytes();
    }

    private void published(Published message) {
        octet(PUBLISHED);
        id(message.id().sender(), message.id().number());
        number(message.dependencies().size(), SyncMessage.MOST_PROCESSES);
        for (MessageId dependency : message.dependencies()) {
            id(dependency.sender(), dependency.number());
        }
        text(message.topic(), Topics.LONGEST);
        octet(GUARANTEES.indexOf(message.guarantee()));
        bytes(message.payload());
    }

    private void digest(Digest message) {
        octet(DIGEST);
        number(message.to(), Long.MAX_VALUE);
        number(message.number(), Long.MAX_VALUE);
        octet(PHASES.indexOf(message.phase()));
        number(message.progress().size(), SyncMessage.MOST_PROCESSES);
        for (Progress progress : message.progress()) {
            process(progress.process());
            octet(PRESENCES.indexOf(progress.presence()));
            number(progress.delivered(), Long.MAX_VALUE);
            near(progress.known(), progress.delivered());
            number(progress.delivered() - progress.handled(), Long.MAX_VALUE);
            number(progress.delivered() - progress.deliveredAround(), Long.MAX_VALUE);
            number(progress.handled() - progress.handledAround(), Long.MAX_VALUE);
        }
    }

    private void wanted(Wanted message) {
        octet(WANTED);
        process(message.sender());
        number(message.ranges().size(), SyncMessage.MOST_RANGES);
        for (Range range : message.ranges()) {
            number(range.first(), Long.MAX_VALUE);
            number(range.last() - range.first(), Long.MAX_VALUE);
        }
    }

    private void numbers(Map<ProcessId, Long> numbers) {
        number(numbers.size(), Integer.MAX_VALUE);
        new TreeMap<>(numbers).forEach(this::id);
    }

    private void id(ProcessId process, long number) {
        process(process);
        number(number, Long.MAX_VALUE);
    }

    private void process(ProcessId process) {
        if (process.equals(self)) {
            octet(SENDER);
        } else {
            octet(OTHER);
            text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
            number(process.incarnation(), Long.MAX_VALUE);
        }
    }
}
