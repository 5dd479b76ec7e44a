/** Locks and operations for methods that return a {@code Mono} or a {@code Flux}. */
@NullMarked
package io.coordination.spring.method.internal.reactive;

import org.jspecify.annotations.NullMarked;
