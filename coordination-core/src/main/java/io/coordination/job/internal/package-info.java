/** Types of scheduled jobs that the starter needs. */
@NullMarked
package io.coordination.job.internal;

import org.jspecify.annotations.NullMarked;
