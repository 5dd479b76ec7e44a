package io.coordination.spring.method

import io.coordination.operation.OperationContext
import io.coordination.spring.internal.annotation.ReturnType
import io.coordination.spring.internal.operation.OperationMethod
import io.coordination.spring.internal.operation.SubscriptionOperation
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.future.await
import kotlinx.coroutines.job
import kotlinx.coroutines.withContext
import org.aopalliance.intercept.MethodInvocation
import reactor.util.context.Context

/**
 * An operation whose attempts run in the caller's coroutine. An attempt ends only after its work has ended, so the
 * rollback never overlaps the work.
 */
internal class CoroutineOperation(
    private val method: OperationMethod,
    call: MethodInvocation,
    private val context: Context,
) {

    private inner class Attempt(val operation: OperationContext) {
        val completion = CompletableFuture<Any?>()

        fun abandon() {
            subscription.abandon(operation, completion)
        }
    }

    private val subscription = SubscriptionOperation(method, call, context)
    private val attempts = Channel<Attempt>(Channel.UNLIMITED, onUndeliveredElement = Attempt::abandon)
    private var hasStarted = false

    suspend fun run(work: suspend (Context) -> Any?): Any? {
        currentCoroutineContext().ensureActive()
        subscription.result.whenComplete { _, _ -> attempts.close() }
        subscription.submit { operation ->
            Attempt(operation).also { if (attempts.trySend(it).isFailure) it.abandon() }.completion
        }
        try {
            for (attempt in attempts) {
                run(attempt, work)
            }
        } catch (cancelled: CancellationException) {
            subscription.cancel()
            attempts.cancel()
            throw cancelled
        } finally {
            if (hasStarted) {
                withContext(NonCancellable) { subscription.whenSucceededOrRolledBack().await() }
            }
        }
        if (subscription.result.isCancelled) {
            // await() would wrap this exception, such as that of withTimeout, in a plain CancellationException
            throw subscription.result.handle { _, failure -> failure }.join()
        }
        return subscription.result.await() ?: method.result().skippedResult()
    }

    private suspend fun run(attempt: Attempt, work: suspend (Context) -> Any?) {
        hasStarted = true
        val outcome = runCatching {
            coroutineScope {
                val scope = coroutineContext.job
                attempt.operation.onCancel { scope.cancel() }
                work(subscription.createContext(context, attempt.operation))
            }
        }
        val failure = outcome.exceptionOrNull()
        when {
            failure == null -> attempt.completion.complete(outcome.getOrNull())
            failure !is CancellationException -> attempt.completion.completeExceptionally(failure)
            attempt.operation.isCancelled -> attempt.abandon()
            // The function cancelled itself, for example through withTimeout. Flows are excluded: there, such a
            // cancellation means that the collector needs no more values.
            currentCoroutineContext().job.isActive && method.result() != ReturnType.FLUX ->
                attempt.completion.completeExceptionally(failure)
            else -> {
                subscription.cancel()
                attempt.abandon()
                throw failure
            }
        }
    }
}
