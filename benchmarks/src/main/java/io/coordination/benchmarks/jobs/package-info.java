/** Counts the store calls caused by scheduled jobs, compared with ShedLock. */
@NullMarked
package io.coordination.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
