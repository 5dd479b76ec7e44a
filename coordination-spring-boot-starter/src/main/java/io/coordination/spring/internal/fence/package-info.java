/**
 * Fences the transactions under locks with {@code fenced = true}. Start reading at {@code FenceRuntime}. Not for
 * applications: any release may change it.
 */
@NullMarked
package io.coordination.spring.internal.fence;

import org.jspecify.annotations.NullMarked;
