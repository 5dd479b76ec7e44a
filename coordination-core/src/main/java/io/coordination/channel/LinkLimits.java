package io.coordination.channel;

import java.time.Duration;

/** Timeouts and limits for links. The safety of locks does not depend on them. */
final class LinkLimits {

    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);
    static final Duration PING_INTERVAL = Duration.ofSeconds(1);

    static final Duration SUSPECT_TIMEOUT = Duration.ofSeconds(3);
    static final Duration GONE_TIMEOUT = Duration.ofSeconds(10);

    /** The delay before an instance is dialed again. It doubles with each failure. */
    static final Duration INITIAL_RETRY_DELAY = Duration.ofMillis(100);

    static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(3);
    /**
     * Replaces {@link #MAX_RETRY_DELAY} for a worker without any link, because a starting voter looks for other
     * instances for one second.
     */
    static final Duration MAX_RETRY_DELAY_WITHOUT_LINKS = Duration.ofMillis(500);

    /** How long a starting voter waits for the voters that normally dial it, before it dials them once itself. */
    static final Duration DIAL_BACK_DELAY = Duration.ofMillis(100);

    /** Replaces {@link #MAX_RETRY_DELAY} for direct addresses while a link through the store exists. */
    static final Duration MAX_RETRY_DELAY_WITH_STORE_LINK = Duration.ofSeconds(30);

    /**
     * The head start of the end with the smaller node id when both ends dial, per discovered process. See {@link Peer}.
     */
    static final Duration HEAD_START = Duration.ofMillis(20);

    /** The delay between the first attempts at consecutive addresses of an instance. */
    static final Duration NEXT_ADDRESS_DELAY = Duration.ofMillis(200);

    /** An instance whose direct addresses have not responded for this long is dialed through the store. */
    static final Duration STORE_FALLBACK_DELAY = Duration.ofMillis(800);

    /** A discovered process is considered gone when nothing has been received from it for this long. */
    static final Duration DISCOVERED_GONE_TIMEOUT = Duration.ofSeconds(8);

    /**
     * With up to this many processes, all addresses are dialed concurrently. With more, a process dials one instance at
     * a time.
     */
    static final int MAX_UNPACED_INSTANCES = 12;

    /**
     * A dial attempt that has no response after this time, or twice as long as the last handshake, no longer delays the
     * next attempt.
     */
    static final Duration SLOW_DIAL_THRESHOLD = Duration.ofSeconds(1);

    /** After a slower handshake, the next attempt waits {@link #DIAL_PAUSE_FACTOR} times the excess. */
    static final Duration FAST_HANDSHAKE = Duration.ofMillis(100);

    static final int DIAL_PAUSE_FACTOR = 5;
    static final Duration MAX_DIAL_PAUSE = Duration.ofSeconds(3);

    static final int FRAMES_PER_SECOND = 100_000;
    static final int LANE_BYTES = 4 << 20;

    /** The maximum amount of unacknowledged data in flight. A single message may exceed it. */
    static final int WINDOW_BYTES = 256 << 10;

    private LinkLimits() {}
}
