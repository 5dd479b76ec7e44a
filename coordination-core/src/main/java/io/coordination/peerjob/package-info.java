/**
 * Keeps jobs in the memory of the voters. Begin at {@link io.coordination.peerjob.PeerJobStore}. Three pure classes have the protocol: {@code Replica}
 * for a voter, {@code Proposal} for one read or write, and {@code JobNode}, which joins them.
 *
 * <p>Sources: D. Rystsov, "CASPaxos: Replicated State Machines without logs", 2018. Incarnations in answers: as in {@code io.coordination.peer}.
 */
@NullMarked
package io.coordination.peerjob;

import org.jspecify.annotations.NullMarked;
