/**
 * Contract tests for the storage ports of durable topics and durable operations. The JDBC implementations and the
 * in-memory implementations of the simulations must pass the same tests.
 */
@NullMarked
package io.coordination.support.contract;

import org.jspecify.annotations.NullMarked;
