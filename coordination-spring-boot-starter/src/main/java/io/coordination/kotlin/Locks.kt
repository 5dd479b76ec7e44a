package io.coordination.kotlin

import io.coordination.lock.DistributedLockManager
import io.coordination.lock.Lease
import io.coordination.lock.LockOptions
import io.coordination.lock.LockSet
import io.coordination.lock.Resource
import io.coordination.spring.method.CoroutineLease

/**
 * Runs [body] while holding a lease, suspending instead of blocking a thread while it waits. The lease is bound to the
 * coroutine and its children: they can re-enter the lock, and [DistributedLockManager.current] returns the lease on any
 * dispatcher. The lease is released when the body completes or is canceled. Requires `kotlinx-coroutines-reactor`.
 *
 * @throws io.coordination.lock.LockNotAcquiredException if the lock could not be acquired
 * @throws io.coordination.lock.LeaseLostException if the lease was lost before the body completed; added as a
 *   suppressed exception if the body throws
 */
public suspend fun <T> DistributedLockManager.withLock(
    resource: Resource,
    options: LockOptions = optionsFor(resource),
    body: suspend (Lease) -> T,
): T = withLock(LockSet.of(resource, options), body)

/** Like `withLock` for a single resource, but holds one lease for all locks in the set. */
public suspend fun <T> DistributedLockManager.withLock(locks: LockSet, body: suspend (Lease) -> T): T =
    CoroutineLease.run(this, locks, body)
