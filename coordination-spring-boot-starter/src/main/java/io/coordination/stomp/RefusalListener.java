package io.coordination.stomp;

import io.coordination.channel.Cause;

/** Counts and logs the refusals that no pipe reports. Called on the thread of the loop. */
@FunctionalInterface
interface RefusalListener {

    void refused(Cause cause, String reason, String remote);
}
