/** Keeps the locks of a method until its caller's transaction has ended, and checks them before the commit. */
@NullMarked
package io.coordination.spring.method.internal.transaction;

import org.jspecify.annotations.NullMarked;
