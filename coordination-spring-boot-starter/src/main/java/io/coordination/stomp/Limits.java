package io.coordination.stomp;

import io.coordination.channel.Body;
import java.time.Duration;

/**
 * All bounds of this package. {@code docs/wire.md} lists them with what happens beyond them. It also adds up the memory for connections
 * that are not authenticated, and {@code MemoryBoundTests} checks that sum.
 */
final class Limits {

    static final int BYTES_BEFORE_ACCEPTANCE = 8 * 1024;
    static final int FRAMES_BEFORE_ACCEPTANCE = 8;

    /** Includes pings, heart-beats and the framing of WebSocket. */
    static final int TOTAL_BYTES_BEFORE_ACCEPTANCE = FRAMES_BEFORE_ACCEPTANCE * BYTES_BEFORE_ACCEPTANCE;

    static final int HEAD_BYTES = 8 * 1024;
    static final int HEADERS = 40;
    static final int BODY_BYTES = Body.LONGEST;

    /** Frames are put together into one WebSocket message up to this; a larger frame goes alone. */
    static final int MESSAGE_BYTES = 64 * 1024;

    /** Longer reasons are cut, so that they fit before acceptance as well. */
    static final int REASON_CHARACTERS = 1_024;

    static final int SUBSCRIPTIONS = 16;
    static final int NAME_CHARACTERS = 128;
    static final int WAITING_REPLIES = 256;

    /** A hub with so many accepted links refuses requests. Handshakes that have begun may still end in a link. */
    static final int LINKS = 128;

    /** Incoming and dialed connections whose links are not accepted yet. */
    static final int PENDING_CONNECTIONS = 64;

    /** Received by all unfinished TLS handshakes together. */
    static final int TLS_HANDSHAKE_BYTES = 256 * 1024;

    /** Connections that wait in the operating system until the hub takes them. */
    static final int BACKLOG = 512;

    /**
     * An incoming connection does not replace one that is younger than this. A full backlog of idle clients then delays an instance by
     * {@code GRACE * BACKLOG / PENDING_CONNECTIONS}, which must stay well below {@link #CONNECT}.
     */
    static final Duration GRACE = Duration.ofMillis(250);

    static final Duration SHORTEST_HEART_BEAT = Duration.ofSeconds(5);
    static final Duration LONGEST_HEART_BEAT = Duration.ofMinutes(1);
    static final Duration CONNECT = Duration.ofSeconds(5);

    /** The other end has to take a message within this time. */
    static final Duration SEND = Duration.ofSeconds(10);

    /** The other end has to answer a close frame within this time. */
    static final Duration FAREWELL = Duration.ofSeconds(2);

    private Limits() {}
}
