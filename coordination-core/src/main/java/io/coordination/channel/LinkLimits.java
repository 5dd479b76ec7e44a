package io.coordination.channel;

import java.time.Duration;

/** The times and bounds of links. The safety of locks does not depend on them. */
final class LinkLimits {

    static final Duration HANDSHAKE = Duration.ofSeconds(5);
    static final Duration PING_INTERVAL = Duration.ofSeconds(1);

    static final Duration SUSPECTED_AFTER = Duration.ofSeconds(3);
    static final Duration GONE_AFTER = Duration.ofSeconds(10);

    /** Before a node is dialed again. The pause doubles with each failure. */
    static final Duration FIRST_RETRY = Duration.ofMillis(100);

    static final Duration LONGEST_RETRY = Duration.ofSeconds(3);
    /** As {@link #LONGEST_RETRY}, for a worker without any link. A voter that starts looks for others for a second. */
    static final Duration LONGEST_RETRY_WITHOUT_LINKS = Duration.ofMillis(500);

    /** A voter that starts waits so long for the voters that dial it. Then it dials them once. */
    static final Duration DIAL_BACK_AFTER = Duration.ofMillis(100);

    /** As {@link #LONGEST_RETRY}, for direct addresses while there is a link through the store. */
    static final Duration LONGEST_RETRY_BESIDE_STORE = Duration.ofSeconds(30);

    /** For each discovered process: see {@link Peer}. */
    static final Duration HEAD_START = Duration.ofMillis(20);

    /** Between the first attempts at two addresses of a node. */
    static final Duration NEXT_ADDRESS = Duration.ofMillis(200);

    /** A node whose direct addresses are silent for so long is dialed through the store. */
    static final Duration STORE_AFTER = Duration.ofMillis(800);

    /** Since a discovered process was last heard. */
    static final Duration DISCOVERED_GONE_AFTER = Duration.ofSeconds(8);

    /** Among so few processes all addresses are dialed at once. Among more, a process dials one node at a time. */
    static final int MOST_UNPACED = 12;

    /** A dial that has no answer after this time does not hold up the next one. */
    static final Duration SLOW_DIAL = Duration.ofSeconds(1);

    static final int FRAMES_PER_SECOND = 100_000;
    static final int LANE_BYTES = 4 << 20;

    /** The most data that is under way and not acknowledged. One message may exceed it. */
    static final int WINDOW_BYTES = 256 << 10;

    private LinkLimits() {}
}
