package io.coordination.channel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The frames that one end of a link has yet to send, in two bounded queues (lanes), one for control frames and one for
 * data. Control frames take priority over data. Only a small amount of data is in flight at a time, so that control
 * frames are not stuck behind it in network buffers.
 */
final class OutgoingFrames {

    private static final int TYPICAL_HEADER_BYTES = 128;
    private static final int BATCH_BYTES = 240 << 10;

    private final Queue<Frame> control = new ArrayDeque<>();
    private final Queue<Frame.Message> data = new ArrayDeque<>();
    private final Queue<Frame.Message> inFlight = new ArrayDeque<>();
    private int controlBytes;
    private int dataBytes;
    private int inFlightBytes;

    /** A newer ping or pong replaces a pending one. */
    Frame.@Nullable Ping ping;

    Frame.@Nullable Pong pong;

    private long lastNumber;
    private long lastReceivedNumber;
    private int bytesToAcknowledge;
    private long acknowledged;

    /** Enqueues a frame without checking the lane limit. Used for the few handshake and closing frames. */
    void enqueueControl(Frame frame) {
        control.add(frame);
        controlBytes += size(frame);
    }

    /**
     * Returns the frames to send before closing: all pending control frames, and as much data as fits into the window.
     */
    List<Frame> finalFrames() {
        List<Frame> finalFrames = new ArrayList<>(control);
        int bytes = inFlightBytes;
        for (Frame.Message message : data) {
            bytes += size(message);
            if (bytes > LinkLimits.WINDOW_BYTES) {
                break;
            }
            finalFrames.add(message);
        }
        return finalFrames;
    }

    void clear() {
        ping = null;
        pong = null;
        control.clear();
        controlBytes = 0;
        data.clear();
        dataBytes = 0;
        lastReceivedNumber = acknowledged;
        bytesToAcknowledge = 0;
    }

    boolean offer(Lane lane, Destination destination, Body body) {
        int size = body.length() + TYPICAL_HEADER_BYTES;
        if (lane == Lane.CONTROL) {
            if (controlBytes + size > LinkLimits.LANE_BYTES) {
                return false;
            }
            enqueueControl(new Frame.Message(0, destination, body));
        } else {
            if (dataBytes + size > LinkLimits.LANE_BYTES) {
                return false;
            }
            data.add(new Frame.Message(++lastNumber, destination, body));
            dataBytes += size;
        }
        return true;
    }

    /**
     * Acknowledges this message and all earlier ones. The acknowledgment is sent with the next frames, or immediately
     * once it covers a quarter of the window, because the remote end may be waiting for it.
     */
    void acknowledge(Frame.Message received) {
        lastReceivedNumber = received.number();
        bytesToAcknowledge += size(received);
    }

    /**
     * Records that the remote end has received all data up to this number. Returns whether a message with this number
     * was in flight.
     */
    boolean onAcknowledged(long number) {
        Frame.Message newest = null;
        for (Frame.Message next = inFlight.peek(); next != null && next.number() <= number; next = inFlight.peek()) {
            newest = inFlight.remove();
            inFlightBytes -= size(newest);
        }
        return newest != null && newest.number() == number;
    }

    /** Returns the frames to write next, in order. Empty if nothing is pending or the pending data must wait. */
    List<Frame> next() {
        if (control.isEmpty()
                && data.isEmpty()
                && pong == null
                && ping == null
                && bytesToAcknowledge < LinkLimits.WINDOW_BYTES / 4) {
            return List.of();
        }
        List<Frame> batch = new ArrayList<>();
        int bytes = 0;
        if (control.peek() instanceof Frame.Accepted) {
            // The remote end rejects any frame that arrives before the end of the handshake
            controlBytes -= size(control.element());
            batch.add(control.remove());
        }
        if (lastReceivedNumber > acknowledged) {
            acknowledged = lastReceivedNumber;
            bytesToAcknowledge = 0;
            batch.add(new Frame.Acknowledged(acknowledged));
        }
        if (pong != null) {
            batch.add(pong);
            pong = null;
        }
        if (ping != null) {
            batch.add(ping);
            ping = null;
        }
        for (Frame frame = control.peek(); frame != null && fitsInBatch(frame, bytes); frame = control.peek()) {
            batch.add(control.remove());
            controlBytes -= size(frame);
            bytes += size(frame);
        }
        for (Frame.Message message = data.peek();
                message != null && fitsInBatch(message, bytes) && fitsInWindow(message);
                message = data.peek()) {
            batch.add(data.remove());
            dataBytes -= size(message);
            bytes += size(message);
            inFlight.add(message);
            inFlightBytes += size(message);
        }
        return batch;
    }

    int queueSize(Lane lane) {
        return lane == Lane.CONTROL ? control.size() : data.size();
    }

    private static boolean fitsInBatch(Frame frame, int bytes) {
        return bytes == 0 || bytes + size(frame) <= BATCH_BYTES;
    }

    private boolean fitsInWindow(Frame.Message message) {
        return inFlight.isEmpty() || inFlightBytes + size(message) <= LinkLimits.WINDOW_BYTES;
    }

    private static int size(Frame frame) {
        return TYPICAL_HEADER_BYTES
                + (frame instanceof Frame.Message message ? message.body().length() : 0);
    }
}
