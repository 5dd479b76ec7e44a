package io.coordination.stomp;

import io.coordination.channel.Frame;
import io.coordination.channel.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Packs frames into as few WebSocket messages as possible. */
final class MessagePacker {

    record PackedMessage(ByteBuffer bytes, boolean isText) {}

    private final Conversation conversation;

    // Reused for each write, so that the buffers stay in the CPU cache
    private final WireWriter bundleWriter = new WireWriter();
    private ByteBuffer out = ByteBuffer.allocate(0);

    MessagePacker(Conversation conversation) {
        this.conversation = conversation;
    }

    /**
     * Packs the frames into messages, whose bytes are valid until the next call.
     *
     * @throws IllegalArgumentException if this side of the connection never sends such a frame
     */
    List<PackedMessage> pack(List<Frame> frames, boolean asText) {
        List<PackedMessage> messages = new ArrayList<>(1);
        out.clear();
        int index = 0;
        while (index < frames.size()) {
            int end = conversation.supportsBundles() ? Bundle.endIndex(frames, index) : index;
            if (end == index) {
                conversation.toStomp(frames.get(index++)).forEach(frame -> append(frame, asText, messages));
            } else {
                List<Frame> bundled = frames.subList(index, end);
                append(conversation.toBundleFrame(bundled, Bundle.write(bundled, bundleWriter)), asText, messages);
                index = end;
            }
        }
        if (!out.isDirect()) {
            out = ByteBuffer.allocate(0);
        }
        return messages;
    }

    /** Appends a frame to the last message if it fits, and otherwise starts a new message. */
    private void append(StompFrame frame, boolean asText, List<PackedMessage> messages) {
        byte[] head = StompCodec.encodeHead(frame);
        int size = head.length + frame.body().length() + 1;
        if (out.remaining() < size) {
            int capacity = 2 * Integer.highestOneBit(out.position() + size);
            // Direct memory is freed only by garbage collection, so it is not allocated for unauthenticated clients
            ByteBuffer largerBuffer =
                    conversation.isAccepted() ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
            out = largerBuffer.put(out.flip());
        }
        StompCodec.write(head, frame.body(), out);
        boolean isText = asText && isText(frame);
        PackedMessage last = messages.isEmpty() ? null : messages.getLast();
        if (last != null && last.isText() == isText && last.bytes().remaining() + size <= Limits.MAX_MESSAGE_BYTES) {
            size += messages.removeLast().bytes().remaining();
        }
        messages.add(new PackedMessage(out.slice(out.position() - size, size), isText));
    }

    PackedMessage pack(StompFrame frame, boolean asText) {
        return new PackedMessage(StompCodec.write(frame), asText && isText(frame));
    }

    /** Whether the frame has no application payload, which may be binary. */
    private static boolean isText(StompFrame frame) {
        return frame.command() != StompCommand.MESSAGE || frame.body().length() == 0;
    }
}
