package io.coordination.spring.method

import io.coordination.election.NotLeaderException
import io.coordination.job.JobTick
import io.coordination.lock.LockNotAcquiredException
import io.coordination.spring.internal.advice.AnnotatedMethod
import io.coordination.spring.internal.job.JobMethod
import io.coordination.spring.internal.lock.LeaseContext
import io.coordination.spring.job.ScheduledCall
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.isActive
import kotlinx.coroutines.job
import kotlinx.coroutines.withContext
import org.aopalliance.intercept.MethodInvocation
import reactor.util.context.Context

/**
 * Applies the annotations of a method to one call, or each time a Flow is collected, in the same order as
 * [AnnotatedMethod.call].
 *
 * @param work calls the method in a context that contains its leases
 */
internal class CoroutineAdvice(
    private val method: AnnotatedMethod,
    private val call: MethodInvocation,
    private val work: suspend (Context) -> Any?,
) {

    suspend fun run(): Any? {
        val context = reactorContext()
        val job = method.job()
        val scheduled = context.find<ScheduledCall>()
        if (job == null || scheduled == null || !scheduled.enter(call)) {
            return runIfLeader(context, ::runWithLocks)
        }
        val outcome = runCatching { runIfLeader(context) { claimTickAndRun(job, scheduled, it) } }
        scheduled.leave()
        scheduled.finish(outcome.exceptionOrNull())
        return outcome.getOrThrow()
    }

    private suspend fun claimTickAndRun(job: JobMethod, scheduled: ScheduledCall, context: Context): Any? {
        val tick = withContext(Dispatchers.IO) { job.begin(scheduled) } ?: return null
        return runWithLocks(context.put(JobTick::class.java, tick))
    }

    private suspend fun runIfLeader(context: Context, inner: suspend (Context) -> Any?): Any? {
        val leader = method.leader() ?: return inner(context)
        val stopRequested = CompletableFuture<Unit>()
        val finished = CompletableFuture<Unit>()
        val leadership =
            try {
                leader.coordinator().get().leadUntil(leader.group(), finished) { stopRequested.complete(Unit) }
            } catch (notLeader: NotLeaderException) {
                return leader.skipOrThrow(notLeader, call)
            }
        try {
            return runAndReportLeaseLoss(leadership.lease()) {
                val scope = currentCoroutineContext().job
                stopRequested.thenRun { scope.cancel() }
                inner(LeaseContext.withLease(context, leader.leaseOf(leadership)))
            }
        } catch (failure: Throwable) {
            leader.onAttemptFailed(call, failure)
            if (failure is CancellationException && currentCoroutineContext().isActive) {
                leadership.ensureHeld()
            }
            throw failure
        } finally {
            finished.complete(Unit)
        }
    }

    private suspend fun runWithLocks(context: Context): Any? {
        method.operation()?.let {
            return CoroutineOperation(it, call, context).run(work)
        }
        val lock = method.lock() ?: return work(context)
        val locks = lock.beginAttempt(call) ?: return work(context)
        val lease =
            try {
                CoroutineLease.acquire(lock.lockManager().get(), locks, context)
            } catch (notAcquired: LockNotAcquiredException) {
                if (lock.shouldSkip(notAcquired, call)) {
                    return lock.returnType().skippedResult()
                }
                lock.proceedOrThrow(notAcquired)
                return work(context)
            }
        try {
            return lease.hold { leaseContext -> work(leaseContext).also { ScheduledCall.of(call)?.markWorkDone() } }
        } catch (failure: Throwable) {
            if (failure !is CancellationException) {
                lock.onAttemptFailed(call, lease.lease, failure)
            }
            throw failure
        }
    }
}
