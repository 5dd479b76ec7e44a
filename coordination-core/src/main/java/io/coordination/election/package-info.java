/**
 * Leader election for groups of instances. A lease determines which instance is the leader, and a preceding election
 * selects the instance that tries to acquire it first. The entry point is
 * {@link io.coordination.election.InstanceCoordinator}.
 */
@NullMarked
package io.coordination.election;

import org.jspecify.annotations.NullMarked;
