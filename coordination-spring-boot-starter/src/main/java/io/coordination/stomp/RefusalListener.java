package io.coordination.stomp;

import io.coordination.channel.Cause;

/** Counts and logs refusals that are not reported through a pipe. Called on the loop thread. */
@FunctionalInterface
interface RefusalListener {

    void refused(Cause cause, String reason, String remote);
}
