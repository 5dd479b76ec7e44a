/** Calls suspending functions. Java code loads this package only for such a function. */
@NullMarked
package io.coordination.spring.method.internal.kotlin;

import org.jspecify.annotations.NullMarked;
