package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.runtime.LogText;
import java.util.List;

/**
 * An instance's message about one of its connections. An instance that starts later receives all reports, one per line.
 *
 * @param name the connection name, which must not contain a line feed
 */
record Report(ProcessId owner, String name, long version, ConnectionState state) {

    /** Formats the report as one line: incarnation, version, state, length of the node id, node id, name. */
    String toText() {
        return owner.incarnation() + " " + version + " " + state + " "
                + owner.nodeId().length() + " " + owner.nodeId() + name;
    }

    /**
     * Parses one line.
     *
     * @throws IllegalArgumentException if the text is not a valid report
     */
    static Report parse(String text) {
        String[] fields = text.split(" ", 5);
        if (fields.length < 5) {
            throw new IllegalArgumentException("Malformed connection report: " + LogText.of(text));
        }
        int length = Integer.parseInt(fields[3]);
        if (length < 0 || length >= fields[4].length()) {
            throw new IllegalArgumentException("The report has no connection name: " + LogText.of(text));
        }
        return new Report(
                new ProcessId(fields[4].substring(0, length), Long.parseLong(fields[0])),
                fields[4].substring(length),
                Long.parseLong(fields[1]),
                ConnectionState.valueOf(fields[2]));
    }

    static String toText(List<Report> reports) {
        return String.join("\n", reports.stream().map(Report::toText).toList());
    }

    static List<Report> parseAll(String text) {
        return text.lines().filter(line -> !line.isBlank()).map(Report::parse).toList();
    }
}
