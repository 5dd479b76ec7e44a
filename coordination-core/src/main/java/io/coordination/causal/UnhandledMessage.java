package io.coordination.causal;

import io.coordination.causal.SyncMessage.Published;

/** A message that was delivered, and that some subscribers of this process have not handled. */
final class UnhandledMessage {

    final SenderLog log;
    final Published published;
    final VectorClock clock;

    /** How many subscribers have not handled it. One more until it is queued, so that it does not count as handled before. */
    int subscribers = 1;

    UnhandledMessage(SenderLog log, Published published, VectorClock clock) {
        this.log = log;
        this.published = published;
        this.clock = clock;
    }

    long number() {
        return published.id().number();
    }

    /** Whether it happened before another message that was delivered here. */
    boolean isBefore(UnhandledMessage other) {
        return other.clock.get(log.name) >= number();
    }
}
