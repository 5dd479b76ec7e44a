/** Leader election and {@code @LeaderOnly}. */
@NullMarked
package io.coordination.spring.internal.election;

import org.jspecify.annotations.NullMarked;
