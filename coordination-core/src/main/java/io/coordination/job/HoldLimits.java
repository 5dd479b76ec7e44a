package io.coordination.job;

import io.coordination.Internal;
import java.time.Duration;

/**
 * The minimum and maximum hold times of the lock under which a job runs.
 *
 * @param minimum the time during which the job is not considered overdue
 * @param maximum the duration after which a run counts as crashed, so that another run may start
 * @hidden
 */
@Internal
public record HoldLimits(Duration minimum, Duration maximum) {}
