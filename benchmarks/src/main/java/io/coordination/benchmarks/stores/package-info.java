/** Locks in databases and Redis, with network delay and disk flushes. Begin reading at {@code StoresSuite}. */
@NullMarked
package io.coordination.benchmarks.stores;

import org.jspecify.annotations.NullMarked;
