package io.coordination.causal;

import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The binary encoding of vector clocks: the number of entries, followed by the name and count of each entry. */
final class BinaryClockCodec extends WireReader {

    private static final int MIN_ENTRY_BYTES = 3;

    private BinaryClockCodec(byte[] bytes) {
        super(bytes);
    }

    static byte[] write(SortedMap<String, Long> entries) {
        WireWriter writer = new WireWriter();
        writer.number(entries.size(), Integer.MAX_VALUE);
        entries.forEach((member, count) -> {
            writer.text(member, VectorClock.LONGEST_NAME);
            writer.number(count, Long.MAX_VALUE);
        });
        return writer.toBytes();
    }

    static Map<String, Long> read(byte[] bytes) {
        BinaryClockCodec reader = new BinaryClockCodec(bytes);
        SortedMap<String, Long> entries = new TreeMap<>();
        try {
            int size = reader.count(Integer.MAX_VALUE, MIN_ENTRY_BYTES);
            for (int i = 0; i < size; i++) {
                String member = reader.text(VectorClock.LONGEST_NAME);
                if (!entries.isEmpty() && entries.lastKey().compareTo(member) >= 0) {
                    throw reader.malformed("the members are not sorted");
                }
                long count = reader.number(Long.MAX_VALUE);
                if (count == 0) {
                    throw reader.malformed("a member has no events");
                }
                entries.put(member, count);
            }
            reader.end();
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
