package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import java.util.List;
import java.util.Map;

/** A message between synchronizers. It may be lost, doubled and reordered. */
sealed interface SyncMessage {

    int LARGEST_PAYLOAD = 48 << 10;

    /** The most known processes. As many fit into one {@link Digest}, and one {@link Published} depends on no more. */
    int MOST_PROCESSES = 512;

    int MOST_RANGES = 16;
    int LARGEST_PART = 48 << 10;
    int MOST_PARTS = 342;

    /** About 16 MiB. */
    int LARGEST_CUT = MOST_PARTS * LARGEST_PART;

    /**
     * A message of a user, from its sender or from another process that repeats it.
     *
     * @param dependencies the last message of each process that was delivered to its sender since that published before
     * @param guarantee the confirmation that its sender waits for
     */
    record Published(MessageId id, List<MessageId> dependencies, String topic, Body payload, Guarantee guarantee)
            implements SyncMessage {}

    /**
     * How far a process is with the messages of all.
     *
     * @param to the incarnation of the receiver
     * @param number rises with each digest of a process: an older one that comes later is ignored
     * @param progress with the messages of each known process, its own included
     */
    record Digest(long to, long number, Phase phase, List<Progress> progress) implements SyncMessage {}

    /**
     * How far the sender of a digest is with the messages of one process.
     *
     * @param known there are messages up to this number; of its own, those that it has sent to the receiver
     * @param delivered all up to this number were delivered to subscribers
     * @param handled all up to this number were handled, and so was everything that was delivered before them
     * @param deliveredAround the least {@code delivered} among it and those that it is linked to, but not the receiver
     * @param handledAround the same of {@code handled}
     */
    record Progress(
            ProcessId process,
            Presence presence,
            long known,
            long delivered,
            long handled,
            long deliveredAround,
            long handledAround) {

        public Progress {
            if (handled > delivered || deliveredAround > delivered || handledAround > handled) {
                throw new IllegalArgumentException("The number of handled messages exceeds that of delivered ones.");
            }
        }

        boolean isLinked() {
            return presence == Presence.LINKED;
        }

        /** All messages up to this one were handled by everybody. */
        static Progress over(ProcessId process, long last) {
            return new Progress(process, Presence.OVER, last, last, last, last, last);
        }
    }

    enum Presence {
        LINKED,
        NOT_LINKED,
        /** The process has left for good, and everybody has handled all its messages. */
        OVER
    }

    enum Phase {
        /** It looks for a {@link Cut} at which it begins. */
        JOINING,
        /** It takes part. */
        JOINED,
        /** It lacks messages that others have forgotten, and looks for a {@link Cut} at which it goes on. */
        RESYNCING,
        /** It shuts down, and is not waited for. */
        LEAVING
    }

    /** Asks for missing messages of one sender. Ranges rise and are apart. */
    record Wanted(ProcessId sender, List<Range> ranges) implements SyncMessage {}

    /** Numbers from the first to the last, both included. */
    record Range(long first, long last) {

        public Range {
            if (first < 1 || last < first) {
                throw new IllegalArgumentException("No messages are numbered from " + first + " to " + last + ".");
            }
        }
    }

    /** Answers a {@link Wanted}: messages up to this one are no longer kept. */
    record Forgotten(ProcessId sender, long last) implements SyncMessage {}

    /**
     * Asks for a part of a {@link Cut}.
     *
     * @param attempt the same in the answer
     * @param delivered to the asker; the answer waits a while until as much was delivered there
     */
    record CutWanted(long attempt, int part, Map<ProcessId, Long> delivered) implements SyncMessage {}

    /** Answers a {@link CutWanted}. Parts are counted from 0. */
    record CutPart(long attempt, int part, int parts, Body bytes) implements SyncMessage {}
}
