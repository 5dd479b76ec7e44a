/**
 * Simulates whole processes on one thread in virtual time, on a network that loses, duplicates, delays and cuts
 * traffic. The seed determines the entire run.
 */
@NullMarked
package io.coordination.test.simulation;

import org.jspecify.annotations.NullMarked;
