/** Locks and {@code @WithLock}. */
@NullMarked
package io.coordination.spring.internal.lock;

import org.jspecify.annotations.NullMarked;
