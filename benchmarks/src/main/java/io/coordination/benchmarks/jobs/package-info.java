/** The calls that scheduled jobs cost the store, beside ShedLock. */
@NullMarked
package io.coordination.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
