/** Compares the ways to lock a transaction that reads and updates one row. */
@NullMarked
package io.coordination.benchmarks.transactions;

import org.jspecify.annotations.NullMarked;
