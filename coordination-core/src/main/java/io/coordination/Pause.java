package io.coordination;

import java.time.Instant;

/**
 * The pause of a job or a durable listener, which holds for all instances.
 *
 * @param by who has set the pause: a user, or the node id of an instance
 * @param since when it was set, according to the store's clock
 * @param isIgnored whether an instance of release 0.3, which knows no pauses, runs the job or listener anyway
 */
public record Pause(String by, Instant since, boolean isIgnored) {}
