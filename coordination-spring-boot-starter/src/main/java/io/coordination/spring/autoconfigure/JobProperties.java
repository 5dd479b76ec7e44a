package io.coordination.spring.autoconfigure;

import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.jobs}.
 *
 * @param maximumHold Maximum hold of a job that does not set one.
 * @param runMissedTick Whether a cron job runs once, late, after an outage or a deployment has made it miss ticks. Does not apply to a job that sets catchUp.
 */
public record JobProperties(
        @DefaultValue("365d") Duration maximumHold,
        @DefaultValue("true") boolean runMissedTick) {}
