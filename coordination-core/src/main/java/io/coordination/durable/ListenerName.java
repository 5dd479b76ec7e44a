package io.coordination.durable;

/** Identifies a listener in the whole application. */
public record ListenerName(String topic, String name) {}
