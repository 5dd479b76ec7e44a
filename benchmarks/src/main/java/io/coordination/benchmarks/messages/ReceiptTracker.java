package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.report.Latencies;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the received messages per sender, and records their latency if they carry a send time. */
final class ReceiptTracker implements Group.MessageListener {

    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

    /** The spacing between the counters of different threads, so that they do not share a cache line. */
    private static final int PADDING = 16;

    private final int members;
    private final AtomicLongArray counts;
    private volatile List<Latencies> latencies;

    ReceiptTracker(int members) {
        this.members = members;
        this.counts = new AtomicLongArray(members * members * PADDING);
        this.latencies = newLatencies(members);
    }

    /** Creates a message that is counted but not timed. */
    static byte[] message(int sender, int bytes) {
        return message(sender, bytes, 0);
    }

    /** @param sentAt the send time according to {@link System#nanoTime()} */
    static byte[] message(int sender, int bytes, long sentAt) {
        return ByteBuffer.allocate(Math.max(HEADER_BYTES, bytes))
                .putInt(sender)
                .putLong(sentAt)
                .array();
    }

    @Override
    public void onMessage(int member, ByteBuffer message) {
        long now = System.nanoTime();
        int sender = message.getInt();
        long sentAt = message.getLong();
        if (sender == member) {
            return;
        }
        if (sentAt != 0) {
            latencies.get(member).add(now - sentAt);
        }
        int index = index(member, sender);
        counts.setRelease(index, counts.getPlain(index) + 1);
    }

    int members() {
        return members;
    }

    /** Returns the number of a sender's messages that all other members have received. */
    long receivedByAll(int sender) {
        return IntStream.range(0, members)
                .filter(member -> member != sender)
                .mapToLong(member -> counts.getAcquire(index(member, sender)))
                .min()
                .orElse(0);
    }

    /** Returns the total number of messages received by all members. */
    long total() {
        long total = 0;
        for (int index = 0; index < counts.length(); index += PADDING) {
            total += counts.getAcquire(index);
        }
        return total;
    }

    /** Returns the latencies recorded since the last call. Call only while no messages are in flight. */
    List<Latencies> drainLatencies() {
        List<Latencies> drained = latencies;
        latencies = newLatencies(members);
        return drained.stream()
                .filter(memberLatencies -> memberLatencies.count() > 0)
                .toList();
    }

    private int index(int member, int sender) {
        return (member * members + sender) * PADDING;
    }

    private static List<Latencies> newLatencies(int members) {
        return Stream.generate(Latencies::new).limit(members).toList();
    }
}
