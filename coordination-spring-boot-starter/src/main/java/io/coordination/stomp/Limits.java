package io.coordination.stomp;

import io.coordination.channel.Body;
import java.time.Duration;

/** All bounds of this package. {@code docs/wire.md} lists them with what happens beyond them. */
final class Limits {

    static final int BYTES_BEFORE_ACCEPTANCE = 8 * 1024;
    static final int FRAMES_BEFORE_ACCEPTANCE = 8;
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
    static final int PIPES = 128;
    static final int PIPES_BEFORE_ACCEPTANCE = 64;

    /** More than pipes: a connection also takes a place while it is refused, or sends nothing. */
    static final int CONNECTIONS = 512;

    static final Duration SHORTEST_HEART_BEAT = Duration.ofSeconds(5);
    static final Duration LONGEST_HEART_BEAT = Duration.ofMinutes(1);
    static final Duration CONNECT = Duration.ofSeconds(5);

    /** The other end has to take a message within this time. */
    static final Duration SEND = Duration.ofSeconds(10);

    /** The other end has to answer a close frame within this time. */
    static final Duration FAREWELL = Duration.ofSeconds(2);

    private Limits() {}
}
