package io.coordination.peer;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import java.util.List;

/**
 * The binary encoding of lease messages, version 1, as specified in {@code tests/compatibility/FORMATS.md}. Every message has exactly one
 * encoding. Both ends of a link have already agreed on the version. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class PeerWire {

    /** The first byte of a message is its one-based position in this list. Positions must never change. */
    static final List<Class<? extends PeerMessage>> KINDS = List.of(
            Ask.class,
            Free.class,
            Grant.class,
            Queued.class,
            Stale.class,
            Wanted.class,
            Read.class,
            State.class,
            Refused.class);

    private PeerWire() {}

    /**
     * Encodes a message without its sender and recipient, which the link already knows. Refusal reasons are truncated
     * if they are too long.
     */
    public static Body encode(Envelope envelope) {
        MessageWriter writer = new MessageWriter(envelope.from());
        writer.octet(KINDS.indexOf(envelope.message().getClass()) + 1);
        writer.fixed(envelope.fingerprint());
        writer.signed(envelope.incarnation());
        writer.writeMessage(envelope.message());
        return writer.body();
    }

    /**
     * Decodes a message from the process at the other end of the link to the instance at this end.
     *
     * @throws MalformedMessageException if {@link #encode} could not have produced these bytes; no other exception is
     *     thrown
     */
    public static Envelope decode(ProcessId from, String to, Body body) throws MalformedMessageException {
        MessageReader reader = new MessageReader(from, body);
        int kind = reader.octet();
        if (kind == 0 || kind > KINDS.size()) {
            throw reader.malformed("its kind " + kind + " is unknown");
        }
        long fingerprint = reader.fixed();
        long incarnation = reader.signed();
        if (incarnation < Envelope.ANY) {
            throw reader.malformed("it is addressed to the invalid incarnation " + incarnation);
        }
        try {
            PeerMessage message = reader.readMessage(KINDS.get(kind - 1));
            reader.end();
            return new Envelope(from, to, incarnation, fingerprint, message);
        } catch (IllegalArgumentException invalid) {
            throw reader.malformed("a resource or a node id is invalid: " + invalid.getMessage());
        }
    }

    static int encodedSize(KnownLease lease, ProcessId from) {
        MessageWriter writer = new MessageWriter(from);
        writer.writeKnownLease(lease);
        return writer.length();
    }
}
