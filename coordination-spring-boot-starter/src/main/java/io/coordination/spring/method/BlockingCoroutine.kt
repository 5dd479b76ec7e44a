package io.coordination.spring.method

import io.coordination.lock.Lease
import io.coordination.operation.OperationContext
import io.coordination.spring.internal.annotation.ProxyMethod
import io.coordination.spring.internal.annotation.Signatures
import io.coordination.spring.internal.lock.LeaseContext
import java.lang.reflect.Method
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.job
import kotlinx.coroutines.reactive.asFlow
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.reactivestreams.Publisher
import reactor.core.publisher.Mono
import reactor.util.context.Context

/**
 * Runs a suspending listener or rollback method, blocking the calling thread, which may have a transaction. An
 * interrupt cancels the coroutine.
 */
internal object BlockingCoroutine {

    @JvmStatic
    fun run(bean: Any?, method: Method, arguments: Array<Any?>) = run(bean, method, arguments, Context.empty())

    /**
     * Returns a Mono that runs the method on subscription and blocks the subscribing thread. Removes the enclosing
     * operation from the Reactor context, because the operation being rolled back is bound to the thread instead.
     */
    @JvmStatic
    fun onSubscription(bean: Any?, method: Method, arguments: Array<Any?>, lease: Lease?): Any =
        Mono.deferContextual { contextView ->
            val context = Context.of(contextView).delete(OperationContext::class.java)
            Mono.fromCallable {
                run(bean, method, arguments, if (lease == null) context else LeaseContext.withLease(context, lease))
            }
        }

    private fun run(bean: Any?, method: Method, arguments: Array<Any?>, context: Context) {
        var completion: CompletableFuture<Unit>? = null
        try {
            runBlocking {
                completion =
                    CompletableFuture<Unit>().also { future ->
                        coroutineContext.job.invokeOnCompletion { future.complete(Unit) }
                    }
                context.withElements { elements -> withContext(elements) { call(bean, method, arguments, context) } }
            }
        } finally {
            // After an interrupt, runBlocking does not wait for the canceled coroutine
            completion?.join()
        }
    }

    private suspend fun call(bean: Any?, method: Method, arguments: Array<Any?>, context: Context) {
        val result =
            if (Signatures.isSuspending(method)) {
                AdvisedCoroutine.call(context) { ProxyMethod.call(bean, method, arguments + it) }
            } else {
                ProxyMethod.call(bean, method, arguments)
            }
        when (result) {
            is Flow<*> -> result.collect()
            is Publisher<*> -> result.asFlow().collect()
        }
    }
}
