package io.coordination.spring.actuate;

/**
 * Describes this instance for Actuator.
 *
 * @param scope describes which instances share the locks
 */
public record CoordinationNode(String id, String store, String scope) {}
