package io.coordination.causal;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * A payload with metadata for the receivers. Most messages have no envelope on the wire. A subscriber that declares
 * this type forwards messages: it receives each message undecoded, and observers are not notified that it has handled
 * the message.
 *
 * @param id the id of a durable message, which stays the same when another process sends it; otherwise the id of the
 *     enclosing message
 * @param request identifies the request of a process for the redelivery of a dead letter; {@code null} if the message
 *     is for all processes
 * @hidden
 */
@Internal
public record Envelope(MessageId id, Body payload, @Nullable String request) {

    /** The maximum payload size, which leaves space for the envelope. */
    static final int MAX_PAYLOAD_BYTES = MessageSettings.LARGEST_PAYLOAD - 512;

    /** A zero byte, with which no text begins, followed by "message". */
    private static final long MAGIC = 0x006d657373616765L;

    private static final int DURABLE = 1;
    private static final int REDELIVERY = 2;
    private static final int MAX_REQUEST_LENGTH = 192;

    /** Process incarnations are timestamps, and never have this bit set. */
    private static final long OUTBOX_BIT = 1L << 62;

    /**
     * Returns the sender used in the ids of a process's durable messages, which are numbered separately from its other
     * messages.
     */
    static ProcessId outboxSender(ProcessId process) {
        return new ProcessId(process.nodeId(), process.incarnation() | OUTBOX_BIT);
    }

    /** {@return whether this id was assigned by an outbox} */
    public static boolean isDurable(MessageId id) {
        return (id.sender().incarnation() & OUTBOX_BIT) != 0;
    }

    /** {@return the process that published a message, given the sender in the message's id} */
    public static ProcessId process(ProcessId sender) {
        return new ProcessId(sender.nodeId(), sender.incarnation() & ~OUTBOX_BIT);
    }

    static Body durable(MessageId id, Body payload) {
        WireWriter writer = createWriter(DURABLE);
        writer.text(id.sender().nodeId(), ProcessId.LONGEST_NODE_ID);
        writer.number(id.sender().incarnation(), Long.MAX_VALUE);
        writer.number(id.number(), Long.MAX_VALUE);
        writer.bytes(payload);
        return writer.body();
    }

    static Body redelivery(String request, Body payload) {
        WireWriter writer = createWriter(REDELIVERY);
        writer.text(request, MAX_REQUEST_LENGTH);
        writer.bytes(payload);
        return writer.body();
    }

    private static WireWriter createWriter(int kind) {
        WireWriter writer = new WireWriter();
        writer.fixed(MAGIC);
        writer.octet(kind);
        return writer;
    }

    /**
     * Opens the envelope for a subscriber of the given type. The library's own messages, which have the type
     * {@link Body}, have no envelope.
     */
    static Envelope unwrap(Published message, Type type) throws MalformedMessageException {
        Body body = message.payload();
        boolean isPlain = type == Body.class || !hasEnvelope(body);
        return isPlain ? new Envelope(message.id(), body, null) : read(new WireReader(body), message.id());
    }

    private static boolean hasEnvelope(Body body) {
        return body.length() > Long.BYTES && body.buffer().getLong() == MAGIC;
    }

    /** Whether the body is that of a message in the outbox. */
    static boolean isInOutbox(Body body) {
        return hasEnvelope(body) && body.buffer().slice().get(Long.BYTES) == DURABLE;
    }

    private static Envelope read(WireReader reader, MessageId enclosingId) throws MalformedMessageException {
        reader.fixed();
        int kind = reader.octet();
        MessageId id = enclosingId;
        String request = null;
        if (kind == DURABLE) {
            ProcessId sender = new ProcessId(reader.text(ProcessId.LONGEST_NODE_ID), reader.number(Long.MAX_VALUE));
            id = new MessageId(sender, reader.number(Long.MAX_VALUE));
        } else if (kind == REDELIVERY) {
            request = reader.text(MAX_REQUEST_LENGTH);
        } else {
            throw reader.malformed("an envelope of kind " + kind + ", which only a later version supports");
        }
        Envelope envelope = new Envelope(id, Body.of(reader.bytes(MessageSettings.LARGEST_PAYLOAD)), request);
        reader.end();
        return envelope;
    }
}
