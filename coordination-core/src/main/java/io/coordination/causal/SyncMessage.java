package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;

/** A message between synchronizers. It may be lost, duplicated or reordered. */
sealed interface SyncMessage {

    int MAX_PAYLOAD_BYTES = 48 << 10;

    /**
     * The maximum number of known processes. This also limits the entries of a {@link Digest} and the dependencies of a
     * {@link Published} message.
     */
    int MAX_PROCESSES = 512;

    int MAX_RANGES = 16;
    int MAX_PART_BYTES = 48 << 10;
    int MAX_PARTS = 342;

    /**
     * The maximum size of an encoded {@link Cut}, the snapshot from which a process starts or resumes: about 16 MiB.
     */
    int MAX_CUT_BYTES = MAX_PARTS * MAX_PART_BYTES;

    /**
     * An application message, received from its sender or from another process that relays it.
     *
     * @param dependencies the last message of each process that was delivered to the sender since the sender's previous
     *     message
     * @param guarantee the confirmation that the sender waits for
     */
    record Published(
            MessageId id,
            List<MessageId> dependencies,
            String topic,
            Body payload,
            Guarantee guarantee,
            Headers headers)
            implements SyncMessage {

        Published(MessageId id, List<MessageId> dependencies, String topic, Body payload, Guarantee guarantee) {
            this(id, dependencies, topic, payload, guarantee, Headers.NONE);
        }

        /** Returns the size that counts towards the limits on memory. */
        int bytes() {
            return payload.length() + headers.bytes();
        }

        Published withHeaders(Headers value) {
            return new Published(id, dependencies, topic, payload, guarantee, value);
        }
    }

    /**
     * A periodic summary of how far a process has processed the messages of all processes.
     *
     * @param to the incarnation of the receiver
     * @param number increases with each digest of a process, so that an older digest that arrives late is ignored
     * @param progress one entry for each known process, including the sender
     */
    record Digest(long to, long number, Phase phase, List<Progress> progress) implements SyncMessage {}

    /**
     * How far the sender of a {@link Digest} has processed the messages of one process.
     *
     * @param known the highest message number known to exist; for the sender's own messages, the highest number sent to
     *     the receiver
     * @param delivered all messages up to this number have been delivered to subscribers
     * @param handled all messages up to this number have been handled, as has everything delivered before them
     * @param minDelivered the minimum {@code delivered} among the sender and the processes linked to it, excluding the
     *     receiver
     * @param minHandled the corresponding minimum of {@code handled}
     */
    record Progress(
            ProcessId process,
            Presence presence,
            long known,
            long delivered,
            long handled,
            long minDelivered,
            long minHandled) {

        public Progress {
            if (handled > delivered || minDelivered > delivered || minHandled > handled) {
                throw new IllegalArgumentException(
                        "The number of handled messages must not exceed the number of delivered messages.");
            }
        }

        boolean isLinked() {
            return presence == Presence.LINKED;
        }

        /**
         * Returns the progress for a terminated process whose messages up to {@code last} have been handled by all
         * processes.
         */
        static Progress terminated(ProcessId process, long last) {
            return new Progress(process, Presence.TERMINATED, last, last, last, last, last);
        }
    }

    enum Presence {
        LINKED,
        NOT_LINKED,
        /** The process has left permanently, and all processes have handled all its messages. */
        TERMINATED
    }

    enum Phase {
        /** The process is looking for a {@link Cut} to start from. */
        JOINING,
        /** The process participates in messaging. */
        JOINED,
        /**
         * The process is missing messages that the others have discarded, and is looking for a {@link Cut} to resume
         * from.
         */
        RESYNCING,
        /** The process is shutting down, and the others no longer wait for it. */
        LEAVING
    }

    /** Requests missing messages of one sender. The ranges are ascending and disjoint. */
    record ResendRequest(ProcessId sender, List<Range> ranges) implements SyncMessage {}

    /** An inclusive range of message numbers. */
    record Range(long first, long last) {

        public Range {
            if (first < 1 || last < first) {
                throw new IllegalArgumentException("Invalid range of message numbers: " + first + " to " + last + ".");
            }
        }
    }

    /** The response to a {@link ResendRequest} if the messages up to {@code last} are no longer retained. */
    record Forgotten(ProcessId sender, long last) implements SyncMessage {}

    /**
     * Requests a part of a {@link Cut}.
     *
     * @param attempt the number of the requester's attempt, which is echoed in the response
     * @param delivered the last message of each process that was delivered to the requester. The responder waits for a
     *     limited time until it has delivered these messages too
     */
    record CutRequest(long attempt, int part, Map<ProcessId, Long> delivered) implements SyncMessage {}

    /** The response to a {@link CutRequest}. Parts are numbered from 0. */
    record CutPart(long attempt, int part, int parts, Body bytes) implements SyncMessage {}
}
