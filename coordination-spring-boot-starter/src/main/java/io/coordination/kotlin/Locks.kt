package io.coordination.kotlin

import io.coordination.lock.DistributedLockManager
import io.coordination.lock.Lease
import io.coordination.lock.LockOptions
import io.coordination.lock.LockSet
import io.coordination.lock.Resource
import io.coordination.spring.method.CoroutineLease

/**
 * Runs [body] under a lease, and waits for it without a thread. The lease follows the coroutine and its children: they
 * re-enter the lock, and [DistributedLockManager.current] returns it on any dispatcher. It is released when the body
 * has ended, also after a cancellation.
 *
 * Needs `kotlinx-coroutines-reactor`.
 *
 * @throws io.coordination.lock.LockNotAcquiredException if the wait ends without the lock
 * @throws io.coordination.lock.LeaseLostException if the lease was lost before the body ended; suppressed in the body's
 *   own exception
 */
public suspend fun <T> DistributedLockManager.withLock(
    resource: Resource,
    options: LockOptions = optionsFor(resource),
    body: suspend (Lease) -> T,
): T = withLock(LockSet.of(resource, options), body)

/** As `withLock` for one resource, under one lease for all of them. */
public suspend fun <T> DistributedLockManager.withLock(locks: LockSet, body: suspend (Lease) -> T): T =
    CoroutineLease.run(this, locks, body)
