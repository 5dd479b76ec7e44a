package io.coordination.stomp;

import io.coordination.channel.Body;
import java.time.Duration;

/**
 * The size limits and timeouts of the STOMP transport. {@code tests/compatibility/FORMATS.md} lists them and describes what happens when
 * they are exceeded. It also totals the memory used by unauthenticated connections, and {@code MemoryBoundTests}
 * verifies that total.
 */
final class Limits {

    static final int MAX_FRAME_BYTES_BEFORE_ACCEPTANCE = 8 * 1024;
    static final int MAX_FRAMES_BEFORE_ACCEPTANCE = 8;

    /**
     * The maximum number of bytes received before the link is accepted, including pings, heartbeats and WebSocket
     * framing.
     */
    static final int MAX_TOTAL_BYTES_BEFORE_ACCEPTANCE =
            MAX_FRAMES_BEFORE_ACCEPTANCE * MAX_FRAME_BYTES_BEFORE_ACCEPTANCE;

    static final int MAX_HEAD_BYTES = 8 * 1024;
    static final int MAX_HEADERS = 40;
    static final int MAX_BODY_BYTES = Body.LONGEST;

    /** Frames are combined into one WebSocket message up to this size. A larger frame is sent on its own. */
    static final int MAX_MESSAGE_BYTES = 64 * 1024;

    /** Longer reasons are truncated, so that they also fit the limit that applies before acceptance. */
    static final int MAX_REASON_LENGTH = 1_024;

    static final int MAX_SUBSCRIPTIONS = 16;
    static final int MAX_NAME_LENGTH = 128;
    static final int MAX_PENDING_REPLIES = 256;

    /**
     * The maximum number of accepted links. At this limit, the server rejects new requests, although handshakes in
     * progress may still result in a link.
     */
    static final int MAX_LINKS = 128;

    /** The maximum number of incoming and outgoing connections whose links are not yet accepted. */
    static final int MAX_PENDING_CONNECTIONS = 64;

    /** The maximum total number of bytes received by all unfinished TLS handshakes. */
    static final int MAX_TLS_HANDSHAKE_BYTES = 256 * 1024;

    /** The number of connections that the operating system queues until the server accepts them. */
    static final int BACKLOG = 512;

    /**
     * An incoming connection does not evict a connection younger than this. A full backlog of idle clients therefore
     * delays an instance by {@code EVICTION_GRACE_PERIOD * BACKLOG / MAX_PENDING_CONNECTIONS}, which must stay well
     * below {@link #CONNECT_TIMEOUT}.
     */
    static final Duration EVICTION_GRACE_PERIOD = Duration.ofMillis(250);

    static final Duration MIN_HEART_BEAT = Duration.ofSeconds(5);
    static final Duration MAX_HEART_BEAT = Duration.ofMinutes(1);
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The remote end must read a message within this time. */
    static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);

    /** The remote end must respond to a close frame within this time. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private Limits() {}
}
