package io.coordination.causal;

import io.coordination.channel.Body;

/**
 * A message that a subscriber has failed to handle.
 *
 * @param attempts the number of times the handler was called; 0 if the payload could not be read
 */
public record DeadLetter(String subscriber, String topic, MessageId id, Body payload, int attempts, Throwable cause) {}
