/** Application events for {@code @EventListener} methods. */
@NullMarked
package io.coordination.spring.event;

import org.jspecify.annotations.NullMarked;
