package io.coordination.timer.internal;

import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.time.Instant;

/**
 * A pending timer, as operators and tests see it.
 *
 * @param handle identifies the timer until it is replaced or moved
 * @param dueIn negative if the timer is late
 */
public record StoredTimer(
        String handle, String topic, String id, Instant dueAt, Duration dueIn, Body payload, Headers headers) {}
