package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import io.coordination.runtime.internal.WarningLimit;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.MessageHeaders;

/**
 * Forwards frames to the brokers of other instances, splitting large frames into parts. Never blocks on a receiver: a
 * frame that exceeds the available capacity is dropped.
 */
final class FrameForwarder {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");
    private static final Destination DESTINATION = new Destination("browser-frames");
    private static final int PART_SIZE = 60 << 10;

    private record PartialFrame(long frame, ByteArrayOutputStream bytes) {}

    final LongAdder sent = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder dropped = new LongAdder();
    final DuplicateWarnings duplicates = new DuplicateWarnings();
    private final Channel channel;
    private final MessageHandler broker;
    private final SerialQueue queue = new SerialQueue("coordination-browsers");
    private final WarningLimit warning = new WarningLimit();

    /** Prevents the parts of different frames from being interleaved. */
    private final Mutex multipartLock = new Mutex();

    private long largeFrameCount;

    // Accessed only from the queue's thread
    private final Map<ProcessId, PartialFrame> partialFrames = new HashMap<>();

    FrameForwarder(Channel channel, MessageHandler broker) {
        this.channel = channel;
        this.broker = broker;
    }

    void start() {
        channel.receive(DESTINATION, (from, body) -> {
            if (!queue.offer(from, body, this::receivePart)) {
                drop("the local broker cannot keep up with " + from + ".");
            }
        });
        channel.watch(change -> queue.execute(() -> partialFrames.remove(change.unlinked())));
    }

    void forward(List<ProcessId> targets, byte[] payload, MessageHeaders headers) {
        byte[] frame;
        try {
            frame = BrokerFrame.write(payload, headers);
        } catch (IllegalArgumentException tooLarge) {
            targets.forEach(target -> drop("it is larger than 1 MiB."));
            return;
        }
        if (frame.length <= PART_SIZE) {
            send(targets, 0, frame);
            return;
        }
        multipartLock.run(() -> send(targets, ++largeFrameCount, frame));
    }

    private void send(List<ProcessId> targets, long frameNumber, byte[] frame) {
        List<Body> parts = new ArrayList<>(1);
        for (int offset = 0; offset < frame.length; offset += PART_SIZE) {
            WireWriter part = new WireWriter();
            part.number(frameNumber, Long.MAX_VALUE);
            part.number(frame.length, BrokerFrame.MAX_LENGTH);
            part.bytes(Body.of(frame, offset, Math.min(PART_SIZE, frame.length - offset)));
            parts.add(part.body());
        }
        for (ProcessId process : targets) {
            if (parts.stream().allMatch(part -> channel.send(process.nodeId(), Lane.DATA, DESTINATION, part))) {
                sent.increment();
            } else {
                drop(process + " is too slow or not linked.");
            }
        }
    }

    private void receivePart(ProcessId from, Body body) throws MalformedMessageException {
        WireReader part = new WireReader(body);
        long frameNumber = part.number(Long.MAX_VALUE);
        long length = part.number(BrokerFrame.MAX_LENGTH);
        byte[] bytes = part.bytes(PART_SIZE);
        if (frameNumber > 0) {
            PartialFrame partial = partialFrames.get(from);
            if (partial == null || partial.frame != frameNumber) {
                partial = new PartialFrame(frameNumber, new ByteArrayOutputStream());
                partialFrames.put(from, partial);
            }
            partial.bytes.writeBytes(bytes);
            if (partial.bytes.size() < length) {
                return;
            }
            partialFrames.remove(from);
            bytes = partial.bytes.toByteArray();
        }
        received.increment();
        Message<byte[]> frame = BrokerFrame.read(bytes);
        duplicates.check(frame.getHeaders(), from);
        // Bypass the broker channel, which would forward the frame again
        broker.handleMessage(frame);
    }

    private void drop(String reason) {
        dropped.increment();
        if (warning.once()) {
            log.warn(
                    "Dropped a WebSocket frame sent between instances: {} Further drops are only counted, in the"
                            + " meter coordination.websocket.frames.",
                    reason);
        }
    }
}
