/**
 * Keeps jobs in the memory of the voters. The entry point is {@link io.coordination.peerjob.PeerJobStore}. Three pure
 * classes implement the protocol: {@code Replica} for a voter, {@code Proposal} for one read or write, and
 * {@code JobNode}, which connects them.
 *
 * <p>Source: D. Rystsov, "CASPaxos: Replicated State Machines without logs", 2018. Responses carry incarnations in the
 * same way as in {@code io.coordination.peer}.
 */
@NullMarked
package io.coordination.peerjob;

import org.jspecify.annotations.NullMarked;
