/**
 * Simulates whole processes on one thread in virtual time, on a network that drops, duplicates and delays messages and
 * can be partitioned. The seed determines the entire run.
 */
@NullMarked
package io.coordination.test.simulation;

import org.jspecify.annotations.NullMarked;
