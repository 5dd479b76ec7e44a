package io.coordination.spring.method

import io.coordination.lock.DistributedLockManager
import io.coordination.lock.Lease
import io.coordination.lock.LeaseLostException
import io.coordination.lock.LockSet
import io.coordination.lock.internal.Leases
import io.coordination.spring.internal.lock.LeaseContext
import io.coordination.spring.internal.lock.SubscriptionLease
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.isActive
import kotlinx.coroutines.job
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.withContext
import reactor.util.context.Context

/** The locks of one coroutine. They are released when its work has ended, even after a cancellation. */
internal class CoroutineLease
private constructor(
    private val pending: SubscriptionLease,
    val lease: Lease,
    private val lockSet: LockSet,
    private val context: Context,
) {

    suspend fun <T> hold(work: suspend (Context) -> T): T {
        val leaseContext = LeaseContext.withLease(context, lease)
        try {
            return runAndReportLeaseLoss(lease) {
                if (lockSet.shouldInterruptOnLoss()) {
                    val scope = currentCoroutineContext().job
                    lease.onLost { scope.cancel() }
                }
                work(leaseContext)
            }
        } catch (cancelled: CancellationException) {
            // The transaction of a Flow may still be about to commit
            LeaseContext.markCancelled(leaseContext)
            throw cancelled
        } finally {
            withContext(NonCancellable) { pending.release().awaitSingleOrNull() }
        }
    }

    companion object {

        /** Acquires the locks without blocking a thread. The caller must call [hold] afterwards. */
        suspend fun acquire(locks: DistributedLockManager, lockSet: LockSet, context: Context): CoroutineLease {
            currentCoroutineContext().ensureActive()
            val pending = SubscriptionLease()
            try {
                return CoroutineLease(pending, pending.acquire(lockSet, locks, context).awaitSingle(), lockSet, context)
            } catch (failure: Throwable) {
                // A lease may be granted concurrently with the cancellation
                pending.end()
                throw failure
            }
        }

        /** Implements `withLock`. */
        suspend fun <T> run(locks: DistributedLockManager, lockSet: LockSet, body: suspend (Lease) -> T): T =
            acquire(locks, lockSet, reactorContext()).hold { leaseContext ->
                leaseContext.withElements { elements ->
                    withContext(elements) { body(leaseContext.get(Lease::class.java)) }
                }
            }
    }
}

/**
 * Runs the work in a new scope, which may be cancelled if the lease is lost. The caller then receives a
 * LeaseLostException instead of a cancellation.
 */
internal suspend fun <T> runAndReportLeaseLoss(lease: Lease, work: suspend () -> T): T {
    val result =
        try {
            coroutineScope { work() }
        } catch (failure: Throwable) {
            val lost = Leases.addLoss(lease, null)
            when {
                lost == null || failure is LeaseLostException -> Unit
                failure !is CancellationException -> failure.addSuppressed(lost)
                currentCoroutineContext().isActive -> throw lost
            }
            throw failure
        }
    Leases.throwIfLost(lease)
    return result
}
