package io.coordination.causal;

import io.coordination.runtime.LogText;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The text encoding of vector clocks, used for display, logs and headers. */
final class TextClockCodec {

    private TextClockCodec() {}

    static String write(SortedMap<String, Long> entries) {
        return entries.entrySet().stream()
                .map(entry -> write(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining(","));
    }

    static Map<String, Long> read(String text) {
        SortedMap<String, Long> entries = new TreeMap<>();
        if (text.isEmpty()) {
            return entries;
        }
        for (String entry : text.split(",", -1)) {
            int colon = entry.indexOf(':');
            if (colon < 1) {
                throw invalidEntryException(text, entry);
            }
            String member = unescape(entry.substring(0, colon));
            long count = parseCount(text, entry, colon);
            boolean isInOrder = entries.isEmpty() || entries.lastKey().compareTo(member) < 0;
            if (!isInOrder || count < 1 || !entry.equals(write(member, count))) {
                throw invalidEntryException(text, entry);
            }
            entries.put(member, count);
        }
        return entries;
    }

    private static long parseCount(String text, String entry, int colon) {
        try {
            return Long.parseLong(entry, colon + 1, entry.length(), 10);
        } catch (NumberFormatException e) {
            throw invalidEntryException(text, entry);
        }
    }

    private static String write(String member, long count) {
        return member.replace("%", "%25").replace(",", "%2C").replace(":", "%3A") + ":" + count;
    }

    private static String unescape(String name) {
        return name.replace("%3A", ":").replace("%2C", ",").replace("%25", "%");
    }

    private static IllegalArgumentException invalidEntryException(String text, String entry) {
        return new IllegalArgumentException(
                "A vector clock must have the form a:3,b:1, sorted and with each member listed once, but \""
                        + LogText.of(entry) + "\" in \"" + LogText.of(text) + "\" is not a valid entry.");
    }
}
