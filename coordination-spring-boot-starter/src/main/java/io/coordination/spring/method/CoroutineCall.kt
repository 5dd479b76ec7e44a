package io.coordination.spring.method

import io.coordination.spring.internal.advice.AnnotatedMethod
import io.coordination.spring.internal.annotation.MethodCall
import io.coordination.spring.internal.annotation.Signatures
import java.lang.reflect.Method
import kotlin.coroutines.Continuation
import kotlin.coroutines.CoroutineContext
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.FlowCollector
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactive.asFlow
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.reactor.asFlux
import org.aopalliance.intercept.MethodInvocation
import org.reactivestreams.Publisher
import org.springframework.aop.ProxyMethodInvocation
import reactor.core.publisher.Mono
import reactor.util.context.Context

/**
 * Runs a suspending function, or a function that returns a Flow. Spring's advice chain represents the result of a
 * suspending function as a Mono or Flux.
 */
internal object CoroutineCall {

    @JvmStatic
    fun of(method: Method, annotated: AnnotatedMethod): MethodCall =
        when {
            !Signatures.isSuspending(method) -> MethodCall { runFlowFunction(annotated, it.copy()) }
            Signatures.isFlow(Signatures.returnType(method)) ->
                MethodCall { runSuspendingFlowFunction(annotated, it.copy()) }
            else -> MethodCall { runSuspendingFunction(annotated, it.copy()) }
        }

    /**
     * Runs the work as a child of the caller, so that a cancelled scope waits until the lock is released, even though
     * Spring resumes the caller immediately.
     */
    private fun runSuspendingFunction(annotated: AnnotatedMethod, call: MethodInvocation): Mono<Any> =
        Mono.create { sink ->
            val caller = call.continuation().context
            val context = (caller[ReactorContext]?.context ?: Context.empty()).putAll(sink.contextView())
            val advice =
                CoroutineAdvice(annotated, call) { innerContext ->
                    AdvisedCoroutine.call(innerContext) { call.proceedIn(it) }
                }
            val job =
                CoroutineScope(caller + ReactorContext(context)).launch(start = CoroutineStart.UNDISPATCHED) {
                    runCatching { advice.run() }.fold(sink::success, sink::error)
                }
            sink.onCancel { job.cancel() }
        }

    private fun runFlowFunction(annotated: AnnotatedMethod, call: MethodInvocation): Flow<Any?> =
        createAdvisedFlow(annotated, call) {
            call.copy().proceed() as Flow<*>? ?: error("${call.method} returned null instead of a Flow.")
        }

    private fun runSuspendingFlowFunction(annotated: AnnotatedMethod, call: MethodInvocation): Publisher<Any> {
        val values =
            createAdvisedFlow(annotated, call) { innerContext ->
                val flux = call.proceedIn(Continuation(call.continuation().context + innerContext.toElements()) {})
                (flux as Publisher<*>).asFlow()
            }
        @Suppress("UNCHECKED_CAST") // a Flux never emits null
        return (values as Flow<Any>).asFlux()
    }

    /** Returns a Flow that applies the annotations each time it is collected. */
    private fun createAdvisedFlow(
        annotated: AnnotatedMethod,
        call: MethodInvocation,
        source: (Context) -> Flow<Any?>,
    ): Flow<Any?> = flow {
        CoroutineAdvice(annotated, call) { innerContext ->
                innerContext.withElements { elements -> emitAllFrom(elements) { source(innerContext) } }
            }
            .run()
    }

    /**
     * Runs the source in a separate coroutine, which waits until each value has been consumed. With `flowOn`, the
     * source would lose its thread's leases whenever the collector suspends.
     */
    private suspend fun FlowCollector<Any?>.emitAllFrom(elements: CoroutineContext, source: () -> Flow<Any?>) =
        coroutineScope {
            val values = Channel<Any?>()
            val consumed = Channel<Unit>(1)
            val producer =
                launch(elements) {
                    source().collect {
                        values.send(it)
                        consumed.receive()
                    }
                }
            producer.invokeOnCompletion(values::close)
            for (value in values) {
                emit(value)
                consumed.send(Unit)
            }
        }

    /** Clones the invocation, because an invocation can proceed only once, and only until the advice has returned. */
    private fun MethodInvocation.copy(): MethodInvocation = (this as ProxyMethodInvocation).invocableClone()

    private fun MethodInvocation.continuation() = arguments.last() as Continuation<*>

    private fun MethodInvocation.proceedIn(continuation: Continuation<Any?>): Any? =
        copy().apply { arguments[arguments.lastIndex] = continuation }.proceed()
}
