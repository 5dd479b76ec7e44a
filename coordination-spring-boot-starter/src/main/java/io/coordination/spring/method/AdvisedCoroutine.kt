package io.coordination.spring.method

import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.Continuation
import kotlin.coroutines.CoroutineContext
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.ThreadContextElement
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.withContext
import reactor.core.publisher.Mono
import reactor.util.context.Context

/**
 * Calls a suspending function through Spring and returns only once it has finished, even after a cancellation. Spring
 * runs the function in a coroutine without a parent and exposes it to advice as a Mono. A canceled Mono does not report
 * when its work has finished, so this context element captures the coroutine when it first runs and cancels it
 * directly.
 */
internal class AdvisedCoroutine private constructor() :
    AbstractCoroutineContextElement(Key), ThreadContextElement<Unit> {

    private val outcome = CompletableDeferred<Any?>()

    @Volatile private var runningJob: Job? = null

    @Volatile private var cancellation: CancellationException? = null

    override fun updateThreadContext(context: CoroutineContext) {
        // Retry advice starts additional coroutines sequentially
        if (runningJob?.isCompleted != false && !outcome.isCompleted) {
            runningJob = context[Job]
            propagateCancellation()
        }
    }

    override fun restoreThreadContext(context: CoroutineContext, oldState: Unit) = Unit

    /**
     * Cancels the running coroutine. If the function has already succeeded, inner advice may be committing; in that
     * case, only the Mono signals completion.
     */
    private fun propagateCancellation() {
        val cause = cancellation ?: return
        val job = runningJob?.takeUnless { it.isCompleted } ?: return
        job.invokeOnCompletion { failure -> if (failure != null) outcome.completeExceptionally(failure) }
        job.cancel(cause)
    }

    private suspend fun await(result: Mono<*>, context: Context): Any? {
        // Reactor would log an error that arrives after disposal, for example after a transaction rollback
        val values = result.doOnError { outcome.completeExceptionally(it) }.onErrorComplete()
        val subscription = values.subscribe({ outcome.complete(it) }, null, { outcome.complete(null) }, context)
        try {
            outcome.join()
        } catch (cancelled: CancellationException) {
            cancellation = cancelled
            propagateCancellation()
            withContext(NonCancellable) { outcome.await() }
            throw cancelled
        } finally {
            subscription.dispose()
        }
        return outcome.await()
    }

    companion object Key : CoroutineContext.Key<AdvisedCoroutine> {

        /**
         * Calls a suspending function and returns its result once it has finished.
         *
         * @param start passes the continuation to Spring as the last argument and returns Spring's result
         */
        suspend fun call(context: Context, start: (Continuation<Any?>) -> Any?): Any? {
            val caller = currentCoroutineContext().apply { ensureActive() }
            val advised = AdvisedCoroutine()
            return context.withElements { elements ->
                val result = start(Continuation(caller + elements + advised) {})
                if (result is Mono<*>) advised.await(result, context) else result
            }
        }
    }
}
