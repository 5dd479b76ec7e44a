/** Lease-based implementations of the ShedLock and Spring Integration interfaces. */
@NullMarked
package io.coordination.spring.adapter;

import org.jspecify.annotations.NullMarked;
