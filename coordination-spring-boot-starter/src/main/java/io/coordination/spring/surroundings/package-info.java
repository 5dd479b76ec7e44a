/** The context in which an operation runs: the thread-locals of the submitting thread, and MDC keys for logging. */
@NullMarked
package io.coordination.spring.surroundings;

import org.jspecify.annotations.NullMarked;
