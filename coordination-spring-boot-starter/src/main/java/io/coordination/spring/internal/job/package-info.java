/** The threads of jobs, and the warning about scheduled calls that are not jobs. */
@NullMarked
package io.coordination.spring.internal.job;

import org.jspecify.annotations.NullMarked;
