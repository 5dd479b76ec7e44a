package io.coordination.spring.autoconfigure;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.jobs}.
 *
 * @param ownThreads Whether each run of a job gets a thread of its own, instead of one of Spring's task scheduler. Does
 *     not apply to a method that names its scheduler.
 * @param maximumHold Maximum hold of a job that does not set one. With the defaults v1, it is
 *     coordination.locks.maximum-hold.
 * @param runMissedTick Whether a cron job runs once, late, after an outage or a deployment has made it miss ticks. Does not apply to a job that sets catchUp.
 */
public record JobProperties(
        @DefaultValue("false") boolean ownThreads,
        @Nullable Duration maximumHold,
        @DefaultValue("false") boolean runMissedTick) {}
