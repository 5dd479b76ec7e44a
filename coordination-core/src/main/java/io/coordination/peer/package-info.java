/**
 * Leases granted by a majority of interconnected voters. Contains the protocol as pure state machines, and the store
 * that runs them. {@code docs/internals/voters.md} explains why the protocol is safe.
 *
 * <p>A <i>process</i> is one run of an instance. The <i>owner</i> is the process to which one voter has granted a
 * lease; it is the holder only if a majority agrees. A <i>tenure</i> is one uninterrupted hold, and its fencing tokens
 * are computed from its <i>base</i>. The <i>floor</i> is the highest base that a voter has granted. A <i>stamp</i> is a
 * strictly rising reading of the requester's clocks. A <i>ticket</i> is a request's place in the queue. Tickets and
 * bases come from a hybrid clock, whose lead over the wall clock must fit into the allowed <i>clock difference</i>.
 *
 * <p>The mutation tests are named after the following rules. A voter ({@code Voter}, {@code VoterRecord}):
 * <ul>
 *   <li>V1: It never replaces a lease of another process before that lease expires.
 *   <li>V2: Its grant excludes other processes for 1.021 lease lengths.
 *   <li>V3: Its grant echoes the stamp of the request, or the newest stamp of the queue entry.
 *   <li>V4: It ignores an {@code Ask} that is older than the grant. Only a newer {@code Free} or yield ends a lease
 *       early.
 *   <li>V5: It requires a base above the floor for a new tenure, but not for a renewal.
 *   <li>V6: It ends the owner's tenure if the owner asks with a later ticket.
 *   <li>V7: It grants a free lease to the earliest ticket at once, without waiting for a new {@code Ask}.
 *   <li>V8: It sends {@code Stale} to a first waiter whose base is too low, and reserves the lease once for the retry.
 *   <li>V9: It sends {@code Wanted} to the owner when the first waiter asks.
 *   <li>V10: It briefly reserves the lease for the instance that a {@code Free} names.
 *   <li>V11: It refuses a lease that is longer than the longest grant.
 *   <li>V12: It merges the floor of a dropped record into one floor for all resources without a record.
 *   <li>V13: With a data directory, it grants no base above the stored ceiling, from which its next process starts.
 * </ul>
 *
 * <p>A requester ({@code Requester}, {@code Claim}):
 * <ul>
 *   <li>R1: It needs grants with the same base from a majority.
 *   <li>R2: It counts the lease from the newest stamp that a majority has echoed.
 *   <li>R3: It ignores grants from before its last release or yield, and those of a voter that has restarted since.
 *   <li>R4: It checks the deadline first in each step. A loss is final.
 *   <li>R5: It stops holding before it sends {@code Free}.
 *   <li>R6: It answers an unwanted {@code Grant} or {@code Wanted} with {@code Free}. A waiter yields to earlier
 *       tickets. A holder does not, but limits its local hand-overs.
 *   <li>R7: It chooses a new base for each tenure, and a higher one after {@code Stale}.
 *   <li>R8: It resends unanswered requests. While it waits, it asks three times per lease length.
 *   <li>R9: It issues at most 1,024 tokens in one tenure.
 *   <li>R10: It requests nothing while its own voter recovers.
 * </ul>
 *
 * <p>A restarted voter ({@code Recovery}):
 * <ul>
 *   <li>S1: It answers no {@code Ask} or {@code Free} while it recovers.
 *   <li>S2: It sends {@code Read} to the other voters, which record its incarnation before they respond.
 *   <li>S3: It is ready when every possible majority includes a voter that has sent its state. Responses of recovering
 *       or replaced processes do not count.
 *   <li>S4: It adopts incarnations, the highest floor, and leases. Two different owners block a resource until the
 *       later of their leases ends.
 *   <li>S5: Without enough responses, it waits for 1.021 times the longest grant, and at least the clock difference.
 *   <li>S6: With {@code fresh}, it is ready after the clock difference if all voters see the same new incarnations.
 *   <li>S7: Its floor starts no lower than its wall clock.
 *   <li>S8: After a suspension, it waits as in S5, because reading would need a new incarnation.
 * </ul>
 *
 * <p>Identity, and changes of the list of voters:
 * <ul>
 *   <li>I1: A restarted instance has a higher incarnation.
 *   <li>I2: A process that learns of a newer one with its node id stops renewing and voting.
 *   <li>I3: Instances whose shared settings differ reject each other's requests.
 *   <li>C1: Only one voter is added or removed at a time.
 *   <li>C2: While the list changes, a voter recovers only by waiting (S5).
 *   <li>C3: The operator ends a change only when all processes have the new list and all voters are ready.
 * </ul>
 */
@NullMarked
package io.coordination.peer;

import org.jspecify.annotations.NullMarked;
