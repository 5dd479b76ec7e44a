/**
 * Scheduled jobs. Each tick of a schedule runs on one instance and is recorded in the store.
 *
 * <p>Applications use {@link io.coordination.job.ScheduledJobs}. The rules are implemented by three pure classes:
 * {@code Timetable} for the ticks that are due, {@code JobState} for the stored state, and {@code JobStateMachine} for
 * the steps of one instance. {@code JobStore} is the only interface to the store.
 *
 * <p>The store keeps one record for each job: the last tick of each schedule, the run in progress, the pause and the
 * history. A removed job keeps its record. A run takes four calls of the store: it claims the tick, acquires the lock,
 * releases it, and records the outcome.
 */
@NullMarked
package io.coordination.job;

import org.jspecify.annotations.NullMarked;
