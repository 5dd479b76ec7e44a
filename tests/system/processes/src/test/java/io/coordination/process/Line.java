package io.coordination.process;

/**
 * One event that an instance reports on its standard output, as a line of plain text. Times come from
 * {@link System#nanoTime}, which all processes on a Linux machine share.
 *
 * @param seat the seat concerned, or "-" if there is none
 * @param token the token of the lease, or 0 if there is none
 * @param startedAt the start time of the call that produced this event
 * @param at the time of the event
 * @param until the end of the lease as its holder knew it at {@code at}; equal to {@code at} if the lease did not count
 *     as held then
 * @param detail a human-readable text, or the name under which a test requested the event
 */
record Line(Kind kind, String seat, long token, long startedAt, long at, long until, String detail) {

    enum Kind {
        /** The instance is ready, because its vote counts. */
        READY,
        /** A lease was acquired. */
        GRANTED,
        /** The holder checked its lease. */
        HELD,
        /** A write was committed. */
        ACCEPTED,
        /** The guard rejected a write. */
        REJECTED,
        /** A write failed for another reason; it may have been committed. */
        FAILED,
        /** The lease was reported lost. */
        LOST,
        /** The holder is about to release the lease. */
        RELEASING,
        /**
         * The holder has finished with the lease. {@code until} is after {@code at} if the lease was released before it
         * was lost.
         */
        RELEASED,
        /** A lease was not acquired. */
        REFUSED,
        /** The instance's view of the other instances. */
        LINKS,
        /** The instance is about to publish a message to all instances. */
        PUBLISHING,
        /** The message that the instance was about to publish was refused, so no instance receives it. */
        PUBLISH_REFUSED,
        /** The instance has received a message. */
        RECEIVED,
        /** The instance has changed the shared state. The detail is the new version. */
        CHANGED,
        /** An unexpected failure. */
        BROKEN
    }

    static final String NO_SEAT = "-";

    /** Marks a complete line, because a killed process may have written only part of one. */
    private static final String END_MARKER = " .";

    private static final int FIELDS = 7;

    static Line of(Kind kind, String detail) {
        long now = System.nanoTime();
        return new Line(kind, NO_SEAT, 0, now, now, now, detail);
    }

    static boolean isComplete(String text) {
        return text.endsWith(END_MARKER);
    }

    static Line parse(String text) {
        String[] fields = text.substring(0, text.length() - END_MARKER.length()).split(" ", FIELDS);
        return new Line(
                Kind.valueOf(fields[0]),
                fields[1],
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                fields[6]);
    }

    /** Whether the lease counted as held at {@link #at}. */
    boolean isHeld() {
        return until > at;
    }

    @Override
    public String toString() {
        return kind + " " + seat + " " + token + " " + startedAt + " " + at + " " + until + " "
                + detail.replaceAll("\\s+", " ") + END_MARKER;
    }
}
