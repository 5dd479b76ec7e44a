/** Compares timers with the tasks of db-scheduler. */
@NullMarked
package io.coordination.benchmarks.timers;

import org.jspecify.annotations.NullMarked;
