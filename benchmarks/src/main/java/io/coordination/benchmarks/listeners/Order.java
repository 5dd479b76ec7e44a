package io.coordination.benchmarks.listeners;

import java.io.Serializable;

/**
 * The payload of each message. db-scheduler uses Java serialization by default.
 *
 * @param customer the key of the message
 */
public record Order(long id, long customer) implements Serializable {}
