/** Tests that follow {@code docs/start/tutorial.md} using real processes. */
@NullMarked
package io.coordination.tutorial;

import org.jspecify.annotations.NullMarked;
