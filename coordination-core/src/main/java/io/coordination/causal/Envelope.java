package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * A payload with data for the receivers. Most messages have no envelope on the wire. A subscriber of this type passes messages
 * on: it gets each one unread, and observers do not hear that it has handled it.
 *
 * @param id of a durable message, which stays the same when another process sends it; otherwise that of the message
 * @param request of a process that wants to be given a dead letter again; null if the message is for everybody
 */
public record Envelope(MessageId id, Body payload, @Nullable String request) {

    /** Leaves room for the envelope. */
    static final int LARGEST_PAYLOAD = MessageSettings.LARGEST_PAYLOAD - 512;

    /** A zero byte, which no text begins with, and "message". */
    private static final long MARK = 0x006d657373616765L;

    private static final int DURABLE = 1;
    private static final int AGAIN = 2;
    private static final int LONGEST_REQUEST = 192;

    /** The incarnations of processes are times, and never have this bit. */
    private static final long OUTBOX = 1L << 62;

    /** The sender in the ids of durable messages of a process. They are numbered apart from its other messages. */
    static ProcessId sender(ProcessId process) {
        return new ProcessId(process.nodeId(), process.incarnation() | OUTBOX);
    }

    /** {@return whether an outbox has given this id} */
    public static boolean isDurable(MessageId id) {
        return (id.sender().incarnation() & OUTBOX) != 0;
    }

    /** {@return the process behind the sender in the id of a message} */
    public static ProcessId process(ProcessId sender) {
        return new ProcessId(sender.nodeId(), sender.incarnation() & ~OUTBOX);
    }

    static Body durable(MessageId id, Body payload) {
        WireWriter to = begin(DURABLE);
        to.text(id.sender().nodeId(), ProcessId.LONGEST_NODE_ID);
        to.number(id.sender().incarnation(), Long.MAX_VALUE);
        to.number(id.number(), Long.MAX_VALUE);
        to.bytes(payload);
        return to.body();
    }

    static Body again(String request, Body payload) {
        WireWriter to = begin(AGAIN);
        to.text(request, LONGEST_REQUEST);
        to.bytes(payload);
        return to.body();
    }

    private static WireWriter begin(int kind) {
        WireWriter to = new WireWriter();
        to.fixed(MARK);
        to.octet(kind);
        return to;
    }

    /** Opens the envelope for a subscriber of this type. Messages of this library, which have the type {@link Body}, have none. */
    static Envelope open(Published message, Type type) throws MalformedMessageException {
        Body body = message.payload();
        boolean isPlain = type == Body.class
                || body.length() < Long.BYTES
                || body.buffer().getLong() != MARK;
        return isPlain ? new Envelope(message.id(), body, null) : new Reader(body).read(message.id());
    }

    private static final class Reader extends WireReader {

        Reader(Body body) {
            super(body);
        }

        Envelope read(MessageId outer) throws MalformedMessageException {
            long unused = fixed();
            int kind = octet();
            MessageId id = outer;
            String request = null;
            if (kind == DURABLE) {
                ProcessId sender = new ProcessId(text(ProcessId.LONGEST_NODE_ID), number(Long.MAX_VALUE));
                id = new MessageId(sender, number(Long.MAX_VALUE));
            } else if (kind == AGAIN) {
                request = text(LONGEST_REQUEST);
            } else {
                throw malformed("an envelope of the kind " + kind + ", which only a later version knows");
            }
            Envelope envelope = new Envelope(id, Body.of(bytes(MessageSettings.LARGEST_PAYLOAD)), request);
            end();
            return envelope;
        }
    }
}
