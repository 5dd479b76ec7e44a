package io.coordination.spring.method

import java.util.concurrent.ConcurrentHashMap
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.CoroutineContext
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.ThreadContextElement
import kotlinx.coroutines.withContext
import reactor.core.Disposable
import reactor.util.context.Context

/**
 * Runs the work with the coroutine context elements of this Reactor context. If the work canceled any calls to other
 * beans, waits for them to complete before returning.
 */
internal suspend fun <T> Context.withElements(work: suspend (CoroutineContext) -> T): T {
    val calls = ProxiedCalls()
    try {
        return work(toElements() + calls)
    } finally {
        withContext(NonCancellable) { calls.joinCancelled() }
    }
}

/**
 * Spring runs each proxied suspending function in the coroutine of a Mono. That coroutine inherits all context elements
 * except the parent job, so nothing else waits for it.
 */
private class ProxiedCalls : AbstractCoroutineContextElement(Key), ThreadContextElement<Unit> {

    companion object Key : CoroutineContext.Key<ProxiedCalls>

    private val running = ConcurrentHashMap.newKeySet<Job>()

    override fun updateThreadContext(context: CoroutineContext) {
        val job = context[Job]
        if (job is Disposable && running.add(job)) {
            job.invokeOnCompletion { running.remove(job) }
        }
    }

    override fun restoreThreadContext(context: CoroutineContext, oldState: Unit) = Unit

    suspend fun joinCancelled() {
        while (true) {
            (running.firstOrNull { it.isCancelled && !it.isCompleted } ?: return).join()
        }
    }
}
