/** Follows {@code docs/tutorial.md} with real processes. */
@NullMarked
package io.coordination.tutorial;

import org.jspecify.annotations.NullMarked;
