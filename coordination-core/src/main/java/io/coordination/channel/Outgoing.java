package io.coordination.channel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The frames that one end of a link has still to send, in two bounded lanes. Control goes before data. Only little data is under way at a
 * time, so that control does not wait behind it in the buffers of the network.
 */
final class Outgoing {

    private static final int TYPICAL_HEAD_BYTES = 128;
    private static final int BATCH_BYTES = 240 << 10;

    private final Queue<Frame> control = new ArrayDeque<>();
    private final Queue<Frame.Message> data = new ArrayDeque<>();
    private final Queue<Frame.Message> underWay = new ArrayDeque<>();
    private int controlBytes;
    private int dataBytes;
    private int underWayBytes;

    /** A newer ping or pong replaces one that still waits. */
    Frame.@Nullable Ping ping;

    Frame.@Nullable Pong pong;

    private long lastNumber;
    private long toAcknowledge;
    private int bytesToAcknowledge;
    private long acknowledged;

    /** For the few frames of the handshake and of the end. They have no bound. */
    void say(Frame frame) {
        control.add(frame);
        controlBytes += size(frame);
    }

    /** The frames to send before a goodbye: the control that waits, and as much data as the window has room for. */
    List<Frame> last() {
        List<Frame> last = new ArrayList<>(control);
        int bytes = underWayBytes;
        for (Frame.Message message : data) {
            bytes += size(message);
            if (bytes > LinkLimits.WINDOW_BYTES) {
                break;
            }
            last.add(message);
        }
        return last;
    }

    void clear() {
        ping = null;
        pong = null;
        control.clear();
        controlBytes = 0;
        data.clear();
        dataBytes = 0;
        toAcknowledge = acknowledged;
        bytesToAcknowledge = 0;
    }

    boolean offer(Lane lane, Destination destination, Body body) {
        int size = body.length() + TYPICAL_HEAD_BYTES;
        if (lane == Lane.CONTROL) {
            if (controlBytes + size > LinkLimits.LANE_BYTES) {
                return false;
            }
            say(new Frame.Message(0, destination, body));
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
     * Acknowledges this data and all before: with the next frames, or at once if that is a quarter of the window, as the other end may
     * wait for it.
     */
    void acknowledge(Frame.Message taken) {
        toAcknowledge = taken.number();
        bytesToAcknowledge += size(taken);
    }

    /** The other end has taken data up to this number. Says whether such data was under way. */
    boolean acknowledgedTo(long number) {
        Frame.Message last = null;
        for (Frame.Message next = underWay.peek(); next != null && next.number() <= number; next = underWay.peek()) {
            last = underWay.remove();
            underWayBytes -= size(last);
        }
        return last != null && last.number() == number;
    }

    /** The frames to write next, in order. Empty if there is none, or only data that has to wait. */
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
            // The other end refuses any frame that overtakes the end of the handshake
            controlBytes -= size(control.element());
            batch.add(control.remove());
        }
        if (toAcknowledge > acknowledged) {
            acknowledged = toAcknowledge;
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
        for (Frame frame = control.peek(); frame != null && fits(frame, bytes); frame = control.peek()) {
            batch.add(control.remove());
            controlBytes -= size(frame);
            bytes += size(frame);
        }
        for (Frame.Message message = data.peek();
                message != null && fits(message, bytes) && hasWindow(message);
                message = data.peek()) {
            batch.add(data.remove());
            dataBytes -= size(message);
            bytes += size(message);
            underWay.add(message);
            underWayBytes += size(message);
        }
        return batch;
    }

    int waiting(Lane lane) {
        return lane == Lane.CONTROL ? control.size() : data.size();
    }

    private static boolean fits(Frame frame, int bytes) {
        return bytes == 0 || bytes + size(frame) <= BATCH_BYTES;
    }

    private boolean hasWindow(Frame.Message message) {
        return underWay.isEmpty() || underWayBytes + size(message) <= LinkLimits.WINDOW_BYTES;
    }

    private static int size(Frame frame) {
        return TYPICAL_HEAD_BYTES
                + (frame instanceof Frame.Message message ? message.body().length() : 0);
    }
}
