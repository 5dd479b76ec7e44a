/** Operations and {@code @AtomicOperation}. */
@NullMarked
package io.coordination.spring.internal.operation;

import org.jspecify.annotations.NullMarked;
