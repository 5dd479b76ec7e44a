package io.coordination.job;

import java.time.Duration;

/**
 * The limits of the lock under which a job runs.
 *
 * @param minimum the job is not overdue during this time
 * @param maximum a run that lasts longer makes the job overdue
 * @param endsRun whether a run counts as crashed after the maximum, so that a further one may begin
 */
public record Hold(Duration minimum, Duration maximum, boolean endsRun) {}
