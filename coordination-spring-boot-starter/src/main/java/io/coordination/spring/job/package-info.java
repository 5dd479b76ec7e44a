/** Connects the {@code @Scheduled} methods of Spring to the jobs of the core. Not for applications. */
@NullMarked
package io.coordination.spring.job;

import org.jspecify.annotations.NullMarked;
