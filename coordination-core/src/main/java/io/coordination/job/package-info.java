/**
 * Scheduled jobs: each tick of a schedule runs on one instance, and the store remembers it.
 *
 * <p>Applications use {@link io.coordination.job.ScheduledJobs}. Three pure classes have the rules: {@code Timetable} for the ticks that are due,
 * {@code JobState} for what is stored, and {@code JobWatch} for the steps of one instance. The {@link io.coordination.job.JobStore} is the only port
 * to the store.
 */
@NullMarked
package io.coordination.job;

import org.jspecify.annotations.NullMarked;
