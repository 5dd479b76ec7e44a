/**
 * Leases on named resources, and the fencing tokens that protect data when a lease ends unnoticed.
 *
 * <p>Applications use {@link io.coordination.lock.DistributedLockManager}. A {@link io.coordination.lock.LeaseStore}
 * grants the leases.
 *
 * <h2>Reading the implementation</h2>
 *
 * <ol>
 *   <li>{@code StripedLockManager} takes a call, and finds the {@code Stripe} of its resource.
 *   <li>{@code ResourceLock} has the rules for one resource. It is a state machine without threads or clocks, and
 *       each step returns {@code Effect}s. {@code Waiters}, {@code StoreRequest}, {@code StoreLease}, {@code Grant},
 *       {@code Renewals} and {@code MinimumHolds} are its parts.
 *   <li>{@code EffectRunner} executes the effects, and turns the store's answers into further steps. The caller gets
 *       a {@code LeaseHandle}.
 *   <li>{@code ThreadedLeaseStore} connects a blocking store: {@code CallQueue} forms the batches, and
 *       {@code BatchDispatcher} sends them.
 * </ol>
 *
 * <p>The other features build on that: {@code GroupAcquisition} for several locks, {@code PermitQueue} for permits,
 * and {@code Acquirer} for re-entry and waiting. It records each {@code Hold} and each {@code Wait} with a
 * {@code LeaseOwner}. {@code Holders} decides whose turn it is in a grant, and {@code WaitGraph} breaks deadlocks.
 */
@NullMarked
package io.coordination.lock;

import org.jspecify.annotations.NullMarked;
