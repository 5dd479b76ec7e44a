package io.coordination.spring.method

import io.coordination.job.JobTick
import io.coordination.lock.Lease
import io.coordination.lock.LeaseState
import io.coordination.operation.OperationContext
import io.coordination.spring.internal.lock.LeaseContext
import io.coordination.spring.job.ScheduledCall
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.CoroutineContext
import kotlinx.coroutines.ThreadContextElement
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.reactor.ReactorContext
import reactor.util.context.Context

/**
 * A coroutine stores its leases, operation and job tick (the scheduled execution) in the Reactor context, so that
 * coroutines and Monos see each other's values.
 */
internal suspend fun reactorContext(): Context = currentCoroutineContext()[ReactorContext]?.context ?: Context.empty()

/** Converts this Reactor context to the context elements for a coroutine. */
internal fun Context.toElements(): CoroutineContext = ReactorContext(this) + ThreadAttachment(this)

/**
 * Binds the leases, the operation and the tick to whichever thread is running the coroutine, for blocking code such as
 * the fencing guard.
 */
private class ThreadAttachment(context: Context) :
    AbstractCoroutineContextElement(Key), ThreadContextElement<List<Runnable>> {

    companion object Key : CoroutineContext.Key<ThreadAttachment>

    /** The innermost lease comes last, so that it becomes the current lease. */
    private val leases = context.find<Lease>()?.let { LeaseContext.getHeldLeases(context).values - it + it }.orEmpty()
    private val operation = context.find<OperationContext>()
    private val call = context.find<ScheduledCall>()
    private val tick = context.find<JobTick>()

    override fun updateThreadContext(context: CoroutineContext): List<Runnable> =
        leases.filter { it.state() != LeaseState.RELEASED }.map { it.attach() } +
            listOfNotNull(operation?.attach(), tick?.let { call?.attach(it) })

    override fun restoreThreadContext(context: CoroutineContext, oldState: List<Runnable>) =
        oldState.asReversed().forEach { it.run() }
}

internal inline fun <reified T : Any> Context.find(): T? = getOrDefault<T>(T::class.java, null)
