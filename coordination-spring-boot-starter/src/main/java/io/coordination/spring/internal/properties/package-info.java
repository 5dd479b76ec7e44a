/** Reads and validates the properties under {@code coordination}. */
@NullMarked
package io.coordination.spring.internal.properties;

import org.jspecify.annotations.NullMarked;
