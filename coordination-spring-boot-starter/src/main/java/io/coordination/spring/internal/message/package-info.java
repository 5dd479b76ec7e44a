/** Messages, durable topics and {@code @CausalListener}. */
@NullMarked
package io.coordination.spring.internal.message;

import org.jspecify.annotations.NullMarked;
