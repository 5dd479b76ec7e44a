package io.coordination.spring.method

import io.coordination.operation.OperationContext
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

    private class Attempt(val operation: OperationContext) {
        val end = CompletableFuture<Any?>()

        fun abandon() {
            end.completeExceptionally(SubscriptionOperation.cancellation(operation))
        }
    }

    private val turn = SubscriptionOperation(method, call, context)
    private val attempts = Channel<Attempt>(Channel.UNLIMITED, onUndeliveredElement = Attempt::abandon)
    private var hasBegun = false

    suspend fun run(work: suspend (Context) -> Any?): Any? {
        currentCoroutineContext().ensureActive()
        turn.result.whenComplete { _, _ -> attempts.close() }
        turn.submit { operation -> Attempt(operation).also { if (attempts.trySend(it).isFailure) it.abandon() }.end }
        try {
            for (attempt in attempts) {
                run(attempt, work)
            }
        } catch (cancelled: CancellationException) {
            turn.cancel()
            attempts.cancel()
            throw cancelled
        } finally {
            if (hasBegun) {
                withContext(NonCancellable) { turn.whenSucceededOrRolledBack().await() }
            }
        }
        return turn.result.await() ?: method.result().skipped()
    }

    private suspend fun run(attempt: Attempt, work: suspend (Context) -> Any?) {
        hasBegun = true
        val outcome = runCatching {
            coroutineScope {
                val scope = coroutineContext.job
                attempt.operation.onCancel { scope.cancel() }
                work(turn.createContext(context, attempt.operation))
            }
        }
        val failure = outcome.exceptionOrNull()
        when {
            failure == null -> attempt.end.complete(outcome.getOrNull())
            failure !is CancellationException -> attempt.end.completeExceptionally(failure)
            attempt.operation.isCancelled -> attempt.abandon()
            // For example, withTimeout inside the function. In a Flow, such a cancellation means that the collector
            // needs no more values.
            currentCoroutineContext().job.isActive && method.result() != ReturnType.FLUX ->
                attempt.end.completeExceptionally(failure)
            else -> {
                turn.cancel()
                attempt.abandon()
                throw failure
            }
        }
    }
}
