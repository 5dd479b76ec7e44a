package io.coordination.durable;

/**
 * The tables of the durable topics of one application and cluster. All times in them are in microseconds on the
 * database clock.
 */
public record DurableStore(TopicLog log, Cursors cursors, Deliveries deliveries, DeadLetterStore deadLetters) {}
