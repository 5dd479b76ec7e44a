package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.channel.Body;
import io.coordination.channel.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes a {@link SyncMessage} or a {@link Cut} in version 1 of the wire format; see {@code tests/compatibility/FORMATS.md}. */
final class SyncWriter extends WireWriter {

    static final int PUBLISHED = 0;
    static final int DIGEST = 1;
    static final int RESEND_REQUEST = 2;
    static final int FORGOTTEN = 3;
    static final int CUT_REQUEST = 4;
    static final int CUT_PART = 5;

    /** The kinds 6 and 7 belong to {@link StopNotice}. */
    static final int PUBLISHED_WITH_HEADERS = 8;

    // Whether an encoded process is the sender of the message or another process
    static final int SENDER = 0;
    static final int OTHER = 1;

    // Indexed by wire value
    static final List<Guarantee> GUARANTEES = List.of(Guarantee.ACCEPTED, Guarantee.DELIVERED, Guarantee.HANDLED);
    static final List<Presence> PRESENCES = List.of(Presence.NOT_LINKED, Presence.LINKED, Presence.TERMINATED);
    static final List<Phase> PHASES = List.of(Phase.JOINING, Phase.JOINED, Phase.RESYNCING, Phase.LEAVING);

    /** The typical length of a message without its payload. */
    private static final int TYPICAL_OVERHEAD_BYTES = 48;

    private final ProcessId self;

    private SyncWriter(ProcessId self, int maxLength, int expectedLength) {
        super(maxLength, expectedLength);
        this.self = self;
    }

    static Body write(ProcessId self, SyncMessage message) {
        int payloadLength = message instanceof Published published ? published.bytes() : 0;
        SyncWriter writer = new SyncWriter(self, Body.LONGEST, TYPICAL_OVERHEAD_BYTES + payloadLength);
        switch (message) {
            case Published published -> writer.writePublished(published);
            case Digest digest -> writer.writeDigest(digest);
            case ResendRequest request -> writer.writeResendRequest(request);
            case Forgotten forgotten -> {
                writer.octet(FORGOTTEN);
                writer.writeMessageId(forgotten.sender(), forgotten.last());
            }
            case CutRequest request -> {
                writer.octet(CUT_REQUEST);
                writer.signed(request.attempt());
                writer.number(request.part(), SyncMessage.MAX_PARTS);
                writer.writeProcessNumbers(request.delivered());
            }
            case CutPart part -> {
                writer.octet(CUT_PART);
                writer.signed(part.attempt());
                writer.number(part.part(), SyncMessage.MAX_PARTS);
                writer.number(part.parts(), SyncMessage.MAX_PARTS);
                writer.bytes(part.bytes());
            }
        }
        return writer.body();
    }

    static byte[] write(ProcessId self, Cut cut) {
        SyncWriter writer = new SyncWriter(self, SyncMessage.MAX_CUT_BYTES, TYPICAL_OVERHEAD_BYTES);
        writer.writeProcessNumbers(cut.begin());
        writer.writeProcessNumbers(cut.terminated());
        writer.writeProcessNumbers(cut.delivered());
        writer.number(cut.snapshots().size(), Integer.MAX_VALUE);
        new TreeMap<>(cut.snapshots()).forEach((subscriber, bytes) -> {
            writer.text(subscriber, Topics.MAX_LENGTH);
            writer.bytes(bytes);
        });
        return writer.toBytes();
    }

    private void writePublished(Published message) {
        octet(message.headers().isEmpty() ? PUBLISHED : PUBLISHED_WITH_HEADERS);
        writeMessageId(message.id().sender(), message.id().number());
        number(message.dependencies().size(), SyncMessage.MAX_PROCESSES);
        for (MessageId dependency : message.dependencies()) {
            writeMessageId(dependency.sender(), dependency.number());
        }
        text(message.topic(), Topics.MAX_LENGTH);
        octet(GUARANTEES.indexOf(message.guarantee()));
        bytes(message.payload());
        if (!message.headers().isEmpty()) {
            message.headers().writeTo(this);
        }
    }

    private void writeDigest(Digest message) {
        octet(DIGEST);
        number(message.to(), Long.MAX_VALUE);
        number(message.number(), Long.MAX_VALUE);
        octet(PHASES.indexOf(message.phase()));
        number(message.progress().size(), SyncMessage.MAX_PROCESSES);
        for (Progress progress : message.progress()) {
            writeProcess(progress.process());
            octet(PRESENCES.indexOf(progress.presence()));
            number(progress.delivered(), Long.MAX_VALUE);
            near(progress.known(), progress.delivered());
            number(progress.delivered() - progress.handled(), Long.MAX_VALUE);
            number(progress.delivered() - progress.minDelivered(), Long.MAX_VALUE);
            number(progress.handled() - progress.minHandled(), Long.MAX_VALUE);
        }
    }

    private void writeResendRequest(ResendRequest message) {
        octet(RESEND_REQUEST);
        writeProcess(message.sender());
        number(message.ranges().size(), SyncMessage.MAX_RANGES);
        for (Range range : message.ranges()) {
            number(range.first(), Long.MAX_VALUE);
            number(range.last() - range.first(), Long.MAX_VALUE);
        }
    }

    private void writeProcessNumbers(Map<ProcessId, Long> numbers) {
        number(numbers.size(), Integer.MAX_VALUE);
        new TreeMap<>(numbers).forEach(this::writeMessageId);
    }

    private void writeMessageId(ProcessId process, long number) {
        writeProcess(process);
        number(number, Long.MAX_VALUE);
    }

    private void writeProcess(ProcessId process) {
        if (process.equals(self)) {
            octet(SENDER);
        } else {
            octet(OTHER);
            text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
            number(process.incarnation(), Long.MAX_VALUE);
        }
    }
}
