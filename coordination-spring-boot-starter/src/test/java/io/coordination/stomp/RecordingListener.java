package io.coordination.stomp;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads bytes from the remote end, in chunks of any size, and records the resulting events. */
final class RecordingListener implements Conversation.Listener {

    final List<Frame> frames = new ArrayList<>();
    final List<StompFrame> replies = new ArrayList<>();
    final List<String> errors = new ArrayList<>();
    final List<Duration> heartbeatIntervals = new ArrayList<>();
    private final FrameReader reader;

    RecordingListener(Conversation conversation) {
        reader = new FrameReader(conversation, this);
    }

    void read(byte[] bytes) {
        reader.read(ByteBuffer.wrap(bytes));
    }

    @Override
    public void onReceived(List<Frame> received) {
        frames.addAll(received);
    }

    @Override
    public void onMalformed(Cause cause, String reason) {
        errors.add(cause + " " + reason);
    }

    @Override
    public void reply(StompFrame frame) {
        replies.add(frame);
    }

    @Override
    public void startHeartbeats(Duration interval) {
        heartbeatIntervals.add(interval);
    }

    @Override
    public void onDisconnected() {}

    static byte[] bytes(MessagePacker.PackedMessage message) {
        byte[] bytes = new byte[message.bytes().remaining()];
        message.bytes().get(0, bytes);
        return bytes;
    }
}
