package io.coordination.causal;

import io.coordination.causal.SyncMessage.Published;

/** A delivered message that some subscribers of this instance have not handled yet. */
final class UnhandledMessage {

    final SenderLog log;
    final Published published;
    final VectorClock clock;

    /**
     * The number of subscribers that have not handled the message, plus one until the message has been queued, so that
     * it does not count as handled too early.
     */
    int pendingSubscribers = 1;

    UnhandledMessage(SenderLog log, Published published, VectorClock clock) {
        this.log = log;
        this.published = published;
        this.clock = clock;
    }

    long number() {
        return published.id().number();
    }

    /** Whether this message happened before another message delivered to this instance. */
    boolean isBefore(UnhandledMessage other) {
        return other.clock.get(log.name) >= number();
    }
}
