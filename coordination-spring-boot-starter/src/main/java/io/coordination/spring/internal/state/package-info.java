/** Shared states and the state of client connections. */
@NullMarked
package io.coordination.spring.internal.state;

import org.jspecify.annotations.NullMarked;
