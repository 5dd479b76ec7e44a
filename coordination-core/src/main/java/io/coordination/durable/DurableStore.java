package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.durable.internal.ListenerTypes;

/**
 * The tables of the durable topics of one application and cluster. All times in them are in microseconds on the
 * database clock.
 *
 * @hidden
 */
@Internal
public record DurableStore(
        TopicLog log, Cursors cursors, Deliveries deliveries, DeadLetterStore deadLetters, ListenerTypes types) {

    /** Creates a store that does not record the types of listeners. */
    public DurableStore(TopicLog log, Cursors cursors, Deliveries deliveries, DeadLetterStore deadLetters) {
        this(log, cursors, deliveries, deadLetters, ListenerTypes.NONE);
    }
}
