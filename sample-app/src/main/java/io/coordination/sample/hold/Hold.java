package io.coordination.sample.hold;

import java.time.Duration;

/** A seat lock that the demo holds for a fixed time. */
record Hold(long seatId, String token, Duration duration, int waiting) {}
