package io.coordination.stomp;

import io.coordination.channel.Cause;

/**
 * Counts and logs refused connections that have no {@link StompPipe} whose listener could be notified. Called on the
 * event loop thread.
 */
@FunctionalInterface
interface RefusalListener {

    void onRefused(Cause cause, String reason, String remoteAddress);
}
