/** Locks for Kotlin's coroutines. */
@NullMarked
package io.coordination.kotlin;

import org.jspecify.annotations.NullMarked;
