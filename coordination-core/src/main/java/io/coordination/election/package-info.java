/**
 * Leader election for groups of instances. A lease determines which instance is the leader, and a preceding election
 * selects the instance that tries to acquire it first. The entry point is
 * {@link io.coordination.election.InstanceCoordinator}.
 *
 * <p>The election after a kill runs while the old lease expires. Replacing a leader that hangs takes one lease, or 3 s
 * plus the window if that is longer. A winner that fails too adds 2 s. Without links, the other instances read the
 * leader's name from the database or Redis within 2 s.
 */
@NullMarked
package io.coordination.election;

import org.jspecify.annotations.NullMarked;
