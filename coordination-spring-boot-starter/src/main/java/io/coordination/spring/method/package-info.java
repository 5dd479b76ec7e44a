/**
 * The implementation of {@link io.coordination.annotation.WithLock} and
 * {@link io.coordination.annotation.AtomicOperation}: advice, transaction integration and startup validation. Also
 * validates and invokes {@link io.coordination.annotation.CausalListener} methods.
 */
@NullMarked
package io.coordination.spring.method;

import org.jspecify.annotations.NullMarked;
