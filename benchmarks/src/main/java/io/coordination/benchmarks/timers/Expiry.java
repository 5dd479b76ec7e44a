package io.coordination.benchmarks.timers;

import java.io.Serializable;

/** The payload of each timer. db-scheduler uses Java serialization by default. */
public record Expiry(long id, long dueAtMillis) implements Serializable {}
