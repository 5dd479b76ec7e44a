package io.coordination.causal;

import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The binary encoding of vector clocks: the number of entries, followed by the name and count of each entry. */
final class ClockBytes extends WireReader {

    private static final int LEAST_BYTES_OF_AN_ENTRY = 3;

    private ClockBytes(byte[] bytes) {
        super(bytes);
    }

    static byte[] write(SortedMap<String, Long> entries) {
        WireWriter to = new WireWriter();
        to.number(entries.size(), Integer.MAX_VALUE);
        entries.forEach((member, count) -> {
            to.text(member, VectorClock.LONGEST_NAME);
            to.number(count, Long.MAX_VALUE);
        });
        return to.toBytes();
    }

    static Map<String, Long> read(byte[] bytes) {
        ClockBytes from = new ClockBytes(bytes);
        SortedMap<String, Long> entries = new TreeMap<>();
        try {
            int size = from.count(Integer.MAX_VALUE, LEAST_BYTES_OF_AN_ENTRY);
            for (int i = 0; i < size; i++) {
                String member = from.text(VectorClock.LONGEST_NAME);
                if (!entries.isEmpty() && entries.lastKey().compareTo(member) >= 0) {
                    throw from.malformed("the members are not sorted");
                }
                long count = from.number(Long.MAX_VALUE);
                if (count == 0) {
                    throw from.malformed("a member has no events");
                }
                entries.put(member, count);
            }
            from.end();
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return entries;
    }

    @Override
    protected String source() {
        return "A vector clock";
    }
}
