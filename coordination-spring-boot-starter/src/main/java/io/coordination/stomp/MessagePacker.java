package io.coordination.stomp;

import io.coordination.channel.Frame;
import io.coordination.channel.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Packs frames into as few WebSocket messages as possible. */
final class MessagePacker {

    record Packed(ByteBuffer bytes, boolean text) {}

    private final Conversation conversation;

    // Reused for each write, so that the buffers stay in the CPU cache
    private final WireWriter bundle = new WireWriter();
    private ByteBuffer out = ByteBuffer.allocate(0);

    MessagePacker(Conversation conversation) {
        this.conversation = conversation;
    }

    /**
     * Packs the frames into messages, whose bytes are valid until the next call.
     *
     * @throws IllegalArgumentException if this side of the connection never sends such a frame
     */
    List<Packed> pack(List<Frame> frames, boolean asText) {
        List<Packed> messages = new ArrayList<>(1);
        out.clear();
        int next = 0;
        while (next < frames.size()) {
            int end = conversation.supportsBundles() ? Bundle.endIndex(frames, next) : next;
            if (end == next) {
                conversation.toStomp(frames.get(next++)).forEach(frame -> append(frame, asText, messages));
            } else {
                List<Frame> bundled = frames.subList(next, end);
                append(conversation.bundle(bundled, Bundle.write(bundled, bundle)), asText, messages);
                next = end;
            }
        }
        if (!out.isDirect()) {
            out = ByteBuffer.allocate(0);
        }
        return messages;
    }

    /** Appends a frame to the last message if it fits, and otherwise starts a new message. */
    private void append(StompFrame frame, boolean asText, List<Packed> messages) {
        byte[] head = StompCodec.head(frame);
        int size = head.length + frame.body().length() + 1;
        if (out.remaining() < size) {
            int capacity = 2 * Integer.highestOneBit(out.position() + size);
            // Direct memory is freed only by garbage collection, so it is not allocated for unauthenticated clients
            ByteBuffer larger =
                    conversation.isAccepted() ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
            out = larger.put(out.flip());
        }
        StompCodec.write(head, frame.body(), out);
        boolean text = asText && isText(frame);
        Packed last = messages.isEmpty() ? null : messages.get(messages.size() - 1);
        if (last != null && last.text() == text && last.bytes().remaining() + size <= Limits.MESSAGE_BYTES) {
            size += messages.remove(messages.size() - 1).bytes().remaining();
        }
        messages.add(new Packed(out.slice(out.position() - size, size), text));
    }

    Packed pack(StompFrame frame, boolean asText) {
        return new Packed(StompCodec.write(frame), asText && isText(frame));
    }

    /** Whether the frame has no application payload, which may be binary. */
    private static boolean isText(StompFrame frame) {
        return frame.command() != StompCommand.MESSAGE || frame.body().length() == 0;
    }
}
