/**
 * Starts and stops the features, and knows which of them are in use.
 *
 * <p>A shutdown does not wait for a lease whose thread has called {@code System.exit}, or whose locked method closes
 * the context. It releases the lease after an exit in a locked method, {@code run}, {@code call} or an operation. In
 * the other cases the lease expires, because code may still be using it.
 */
@NullMarked
package io.coordination.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
