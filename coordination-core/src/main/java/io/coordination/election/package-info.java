/**
 * One leader of a group of instances at a time. A lease decides which instance leads; an election before it chooses the instance that tries first.
 * {@link io.coordination.election.InstanceCoordinator} is where to begin.
 */
@NullMarked
package io.coordination.election;

import org.jspecify.annotations.NullMarked;
