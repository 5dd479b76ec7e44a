/** Lock support for Kotlin coroutines. */
@NullMarked
package io.coordination.kotlin;

import org.jspecify.annotations.NullMarked;
