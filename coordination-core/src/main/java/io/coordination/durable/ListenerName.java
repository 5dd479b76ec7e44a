package io.coordination.durable;

/** Identifies a listener across all instances of the application. */
public record ListenerName(String topic, String name) {}
