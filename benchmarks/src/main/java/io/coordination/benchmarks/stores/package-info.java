/**
 * Benchmarks of locks in databases and Redis, with network delay and disk flushes. The entry point is
 * {@code StoresSuite}.
 */
@NullMarked
package io.coordination.benchmarks.stores;

import org.jspecify.annotations.NullMarked;
