package io.coordination.kotlin

import io.coordination.annotation.AtomicOperation
import io.coordination.annotation.WithLock
import io.coordination.lock.Resource
import io.coordination.operation.AtomicOperationExecutor
import io.coordination.operation.OperationTimeoutException
import io.coordination.operation.RollbackContext
import io.coordination.operation.RollbackContext.Reason
import java.io.IOException
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.Executors
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.asCoroutineDispatcher
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.beans.factory.ObjectProvider
import org.springframework.beans.factory.getBean
import org.springframework.stereotype.Service

class CoroutineOperationTests {

    data class Order(val id: String, val cents: Int = 100)

    @JvmInline value class SeatId(val value: String)

    @Service
    class Shop(private val self: ObjectProvider<Shop>) {
        @AtomicOperation(name = "buy", key = "#seat", rollback = "undo")
        @WithLock(name = "seat", key = "#seat")
        suspend fun buy(seat: String, body: suspend () -> Any): Any = body()

        @AtomicOperation(name = "stream", key = "#seat", rollback = "undo")
        @WithLock(name = "seat", key = "#seat")
        fun stream(seat: String, body: suspend () -> Any): Flow<Any> = flow { emit(body()) }

        @AtomicOperation(name = "retry", retries = 2, retryBackoff = "1ms", rollback = "undo")
        suspend fun retry(body: suspend () -> Any): Any = body()

        @AtomicOperation(name = "hurry", timeout = "3s", cancelGrace = "80s", rollback = "undo")
        suspend fun withShortTimeout(body: suspend () -> Any): Any = body()

        suspend fun undo(context: RollbackContext) {
            withContext(Dispatchers.IO) {
                if (context.lease() != null) self.`object`.touch(context.lease()!!.resource().key())
            }
            events += context.reason()
        }

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s") suspend fun touch(seat: String) = yield()

        @AtomicOperation(name = "reserve", rollback = "release") suspend fun reserve(seat: SeatId) = yield()

        internal suspend fun release(seat: SeatId, cause: Throwable) {
            events += "release ${seat.value}: ${generateSequence(cause) { it.cause }.last().message}"
        }

        @AtomicOperation(name = "print", rollback = "shred") fun print(seat: String) = Unit

        fun shred(seat: String): Flow<Unit> = flow { events += "shred $seat" }

        @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
        suspend fun charge(order: Order): Order {
            events += "charge"
            withContext(Dispatchers.IO) { check(order.cents > 0) }
            return order.copy(cents = 0)
        }

        suspend fun refund(order: Order) {
            events += order
        }
    }

    enum class Form {
        SUSPEND,
        FLOW,
    }

    private val shop = a.getBean<Shop>()
    private val executor = a.getBean<AtomicOperationExecutor>()

    private suspend fun Form.buy(body: suspend () -> Any): Any =
        if (this == Form.SUSPEND) shop.buy("A", body) else shop.stream("A", body).toList().single()

    @BeforeEach fun clear() = events.clear()

    @ParameterizedTest
    @EnumSource
    fun operationAndLeaseFollowTheCoroutine(form: Form) = test {
        val seen = form.buy {
            withContext(Dispatchers.IO) { executor.current().isPresent to a.locks.current().orElseThrow().resource() }
        }

        assertThat(seen).isEqualTo(true to Resource.of("seat", "A"))
        assertThat(events).isEmpty()
    }

    @ParameterizedTest
    @EnumSource
    fun failureRollsBackNestedOperationsBeforeResuming(form: Form) = test {
        val failure = catchFailure {
            form.buy {
                shop.reserve(SeatId("A"))
                withContext(Dispatchers.IO) { shop.print("A") }
                throw IOException("no paper")
            }
        }

        assertThat(failure).isInstanceOf(IOException::class.java)
        assertThat(events).containsExactlyInAnyOrder("shred A", "release A: no paper", Reason.FAILED)
    }

    @ParameterizedTest
    @EnumSource
    fun rollbackOfCancelledCallWaitsForCleanup(form: Form) = test {
        val work = SlowCleanUp()
        val caller = launch {
            form.buy {
                try {
                    work.run()
                } finally {
                    events += "ended"
                }
            }
        }
        work.started.await()

        caller.cancel()
        work.cleanupStarted.await()
        assertThat(b.locks.isFree(Resource.of("seat", "A"))).isFalse
        work.finishCleanup.complete(Unit)
        caller.join()

        assertThat(events).containsExactly("ended", Reason.CANCELLED)
    }

    @ParameterizedTest
    @EnumSource
    fun queuedCallsSuspendAndCanBeCancelled(form: Form) = test {
        Executors.newSingleThreadExecutor().asCoroutineDispatcher().use { singleThread ->
            val work = SlowCleanUp().apply { finishCleanup.complete(Unit) }
            val first = launch(singleThread) { form.buy { work.run() } }
            work.started.await()
            val queued = List(20) { number -> async(singleThread) { form.buy { number } } }

            withContext(singleThread) {
                queued.first().cancelAndJoin()
                first.cancel()
            }

            assertThat(queued.drop(1).map { it.await() }).isEqualTo((1..19).toList())
            assertThat(events).containsExactly(Reason.CANCELLED)
        }
    }

    @Test
    fun timeoutCancelsCoroutineAndWaitsForCleanup() = test {
        val work = SlowCleanUp()
        val caller = async {
            catchFailure {
                shop.withShortTimeout {
                    try {
                        work.run()
                    } finally {
                        events += "ended"
                    }
                }
            }
        }
        work.cleanupStarted.await()
        work.finishCleanup.complete(Unit)

        assertThat(caller.await()).isInstanceOf(OperationTimeoutException::class.java)
        assertThat(events).containsExactly("ended", Reason.TIMED_OUT)
    }

    @Test
    fun failedAttemptIsRetried() = test {
        var attempts = 0

        assertThat(shop.retry { if (++attempts < 3) throw IOException("again") else attempts }).isEqualTo(3)
    }

    @Test
    fun timeoutInsideFunctionCountsAsFailure() = test {
        var attempts = 0

        val failure = catchFailure {
            shop.retry {
                attempts++
                withTimeout(1) { awaitCancellation() }
            }
        }

        assertThat(failure).isInstanceOf(TimeoutCancellationException::class.java)
        assertThat(attempts).isEqualTo(3)
        assertThat(events).containsOnly(Reason.FAILED)
    }

    @Test
    fun collectorThatStopsEarlyCancelsOperation() = test {
        assertThat(shop.stream("A") { 1 }.first()).isEqualTo(1)
        assertThat(events).containsExactly(Reason.CANCELLED)
    }

    @Test
    fun durableOperationStoresArgumentsAndResult() = test {
        assertThat(listOf(a, b).map { it.getBean<Shop>().charge(Order("paid")) })
            .containsExactly(Order("paid", 0), Order("paid", 0))
        assertThat(catchFailure { shop.charge(Order("free", 0)) }).isInstanceOf(IllegalStateException::class.java)

        assertThat(events).containsExactly("charge", "charge", Order("free", 0))
    }

    companion object {
        private val events = CopyOnWriteArrayList<Any>()
        private val instances = Instances(Shop::class)
        private val a = instances.start()
        private val b = instances.start()

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
