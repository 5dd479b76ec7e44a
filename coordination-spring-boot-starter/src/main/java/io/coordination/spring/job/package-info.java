/** Connects Spring's {@code @Scheduled} methods to the jobs of the core module. For internal use only. */
@NullMarked
package io.coordination.spring.job;

import org.jspecify.annotations.NullMarked;
