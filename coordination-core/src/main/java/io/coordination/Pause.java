package io.coordination;

import java.time.Instant;

/**
 * The pause of a job or a durable listener, which holds for all instances.
 *
 * @param by who has set the pause: a user, or the node id of an instance
 * @param since when it was set, according to the store's clock
 * @param isIgnored always false, because all instances obey a pause
 */
public record Pause(String by, Instant since, boolean isIgnored) {}
