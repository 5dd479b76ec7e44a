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
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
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
    private static final int PART = 60 << 10;

    private record Partial(long frame, ByteArrayOutputStream bytes) {}

    final LongAdder sent = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder dropped = new LongAdder();
    final DuplicateWarnings duplicates = new DuplicateWarnings();
    private final Channel channel;
    private final MessageHandler broker;
    private final SerialQueue queue = new SerialQueue("coordination-browsers");
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Keeps the parts of one frame together. */
    private final ReentrantLock sendingParts = new ReentrantLock();

    private long largeFrames;

    // Accessed only from the queue's thread
    private final Map<ProcessId, Partial> partial = new HashMap<>();

    FrameForwarder(Channel channel, MessageHandler broker) {
        this.channel = channel;
        this.broker = broker;
    }

    void start() {
        channel.receive(DESTINATION, (from, body) -> {
            if (!queue.offer(from, body, this::take)) {
                drop("the local broker cannot keep up with " + from + ".");
            }
        });
        Channel.Subscription unused = channel.watch(change -> queue.execute(() -> partial.remove(change.unlinked())));
    }

    void forward(List<ProcessId> to, byte[] payload, MessageHeaders headers) {
        byte[] frame;
        try {
            frame = BrokerFrame.write(payload, headers);
        } catch (IllegalArgumentException tooLarge) {
            to.forEach(each -> drop("it is larger than 1 MiB."));
            return;
        }
        if (frame.length <= PART) {
            send(to, 0, frame);
            return;
        }
        sendingParts.lock();
        try {
            send(to, ++largeFrames, frame);
        } finally {
            sendingParts.unlock();
        }
    }

    private void send(List<ProcessId> to, long number, byte[] frame) {
        List<Body> parts = new ArrayList<>(1);
        for (int offset = 0; offset < frame.length; offset += PART) {
            WireWriter part = new WireWriter();
            part.number(number, Long.MAX_VALUE);
            part.number(frame.length, BrokerFrame.LONGEST);
            part.bytes(Body.of(frame, offset, Math.min(PART, frame.length - offset)));
            parts.add(part.body());
        }
        for (ProcessId process : to) {
            if (parts.stream().allMatch(part -> channel.send(process.nodeId(), Lane.DATA, DESTINATION, part))) {
                sent.increment();
            } else {
                drop(process + " is too slow or not linked.");
            }
        }
    }

    private void take(ProcessId from, Body body) throws MalformedMessageException {
        WireReader part = new WireReader(body) {};
        long number = part.number(Long.MAX_VALUE);
        long length = part.number(BrokerFrame.LONGEST);
        byte[] bytes = part.bytes(PART);
        if (number > 0) {
            ByteArrayOutputStream all = partial.compute(
                            from,
                            (same, before) -> before != null && before.frame == number
                                    ? before
                                    : new Partial(number, new ByteArrayOutputStream()))
                    .bytes;
            all.writeBytes(bytes);
            if (all.size() < length) {
                return;
            }
            partial.remove(from);
            bytes = all.toByteArray();
        }
        received.increment();
        Message<byte[]> frame = BrokerFrame.read(bytes);
        duplicates.check(frame.getHeaders(), from);
        // Bypass the broker channel, which would forward the frame again
        broker.handleMessage(frame);
    }

    private void drop(String why) {
        dropped.increment();
        if (!hasWarned.getAndSet(true)) {
            log.warn(
                    "A frame for browsers was lost between instances: {} See the meter" + " coordination.websocket.frames for further losses.",
                    why);
        }
    }
}
