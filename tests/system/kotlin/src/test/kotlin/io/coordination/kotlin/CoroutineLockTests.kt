package io.coordination.kotlin

import io.coordination.annotation.WhenBusy
import io.coordination.annotation.WithLock
import io.coordination.jdbc.JdbcFencingGuard
import io.coordination.lock.Lease
import io.coordination.lock.LeaseLostException
import io.coordination.lock.LockNotAcquiredException
import io.coordination.lock.LockSet
import io.coordination.lock.OnLost
import io.coordination.lock.Resource
import java.io.IOException
import java.time.Duration
import java.util.Optional
import java.util.UUID
import java.util.concurrent.Executors
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.CoroutineName
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.asCoroutineDispatcher
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.onEach
import kotlinx.coroutines.flow.retry
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.joinAll
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.junit.jupiter.params.provider.MethodSource
import org.springframework.beans.factory.getBean
import org.springframework.context.ConfigurableApplicationContext
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import org.springframework.transaction.support.TransactionTemplate
import reactor.core.publisher.Mono

class CoroutineLockTests {

    @JvmInline value class SeatId(val value: String)

    @Service
    class Shop {
        suspend fun throughProxy(body: suspend () -> Any): Any = body()

        @WithLock(name = "seat", key = "#seats") suspend fun sellAll(seats: List<String>): Int = seats.size

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s", whenBusy = [WhenBusy.SKIP], minimumHold = "1h")
        fun hourly(seat: String, body: () -> Any): Flow<Any> = flow { emit(body()) }

        @WithLock(name = "seat", key = "#seat", waitAtMost = "80s")
        suspend fun sell(seat: String, body: suspend () -> Any): Any = body()

        @WithLock(name = "seat", key = "#seat", waitAtMost = "80s")
        fun stream(seat: String, body: suspend () -> Any): Flow<Any> = flow { emit(body()) }

        @WithLock(name = "seat", key = "#seat")
        fun streamThrice(seat: String, body: () -> Any): Flow<Any> = flow { repeat(3) { emit(body()) } }

        @WithLock(name = "seat", key = "#seat", onLost = [OnLost.INTERRUPT])
        suspend fun sellUntilLost(seat: String, body: suspend () -> Any): Any = body()

        @WithLock(name = "seat", key = "#seat", onLost = [OnLost.INTERRUPT])
        fun streamUntilLost(seat: String, body: suspend () -> Any): Flow<Any> = flow { emit(body()) }

        @WithLock(name = "seat", key = "#seat")
        suspend fun streamLater(seat: String, body: suspend () -> Any): Flow<Any> {
            val first = body()
            return flow { emit(first) }
        }

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s")
        fun sellBlocking(seat: String, body: () -> Any): Any = body()

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s")
        fun sellReactively(seat: String, body: suspend () -> Any): Mono<Any> = mono { body() }

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s")
        suspend fun sellById(seat: SeatId, price: Int = 5): String = seat.value + price

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s", whenBusy = [WhenBusy.SKIP])
        suspend fun nullable(seat: String): String? = seat

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s", whenBusy = [WhenBusy.SKIP])
        fun nullableBlocking(seat: String): String? = seat

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s", whenBusy = [WhenBusy.SKIP])
        suspend fun optional(seat: String): Optional<String> = Optional.of(seat)

        @WithLock(name = "seat", key = "#seat", waitAtMost = "0s", whenBusy = [WhenBusy.SKIP])
        fun values(seat: String): Flow<String> = flow { repeat(3) { emit(seat) } }
    }

    enum class Form {
        SUSPEND,
        FLOW,
        CODE,
    }

    private val seat = UUID.randomUUID().toString()
    private val resource = Resource.of("seat", seat)
    private val shop = a.getBean<Shop>()

    private suspend fun Form.locked(instance: ConfigurableApplicationContext = a, body: suspend () -> Any): Any =
        when (this) {
            Form.SUSPEND -> instance.getBean<Shop>().sell(seat, body)
            Form.FLOW -> instance.getBean<Shop>().stream(seat, body).toList().single()
            Form.CODE ->
                instance.locks.withLock(resource, a.locks.optionsFor(resource).withWaitAtMost(Duration.ofSeconds(80))) {
                    body()
                }
        }

    private fun token() = a.locks.current().orElseThrow().token()

    private fun isFree() = b.locks.isFree(resource)

    private fun waiterCount() = a.locks.status(resource).map { it.waiting() }.orElse(0)

    @ParameterizedTest
    @EnumSource
    fun concurrentCoroutinesOnTwoInstancesLoseNoUpdate(form: Form) = test {
        val jdbc = a.getBean<JdbcTemplate>()
        jdbc.update("insert into sales values (?, 0)", seat)

        List(200) { buyer ->
                launch {
                    form.locked(if (buyer % 2 == 0) a else b) {
                        val sold = withContext(Dispatchers.IO) { sold() }
                        withContext(Dispatchers.IO) {
                            jdbc.update("update sales set sold = ? where seat = ?", sold.single() + 1, seat)
                        }
                    }
                }
            }
            .joinAll()

        assertThat(sold()).containsExactly(200)
    }

    @Test fun functionRunsIfItsKeyHasNoElements() = test { assertThat(shop.sellAll(listOf())).isZero() }

    @Test
    fun retryTakesOverTheMinimumHold() = test {
        var attempts = 0
        val values = shop.hourly(seat) { check(++attempts == 3) }.retry(2)

        assertThat(values.toList()).hasSize(1)
        assertThat(values.toList()).isEmpty()
    }

    private fun sold() =
        a.getBean<JdbcTemplate>().query("select sold from sales where seat = ?", { row, _ -> row.getInt(1) }, seat)

    @ParameterizedTest
    @EnumSource
    fun waitersSuspendAndResumeInTheirOwnContext(form: Form) = test {
        Executors.newSingleThreadExecutor().asCoroutineDispatcher().use { singleThread ->
            val thread = withContext(singleThread) { Thread.currentThread() }
            val held = b.locks.acquire(resource)
            val waiters =
                List(50) {
                    async(singleThread + CoroutineName("buyer")) {
                        form.locked { Thread.currentThread() to currentCoroutineContext()[CoroutineName] }
                    }
                }
            eventually { waiterCount() == 50 }

            withContext(singleThread) { held.close() }

            assertThat(waiters.map { it.await() }).containsOnly(thread to CoroutineName("buyer"))
            assertThat(withContext(singleThread) { a.locks.current() }).isEmpty
        }
    }

    @ParameterizedTest
    @EnumSource
    fun leaseFollowsCoroutineForEveryKindOfReentry(form: Form) = test {
        form.locked {
            val token = token()
            yield()
            val seen =
                withContext(Dispatchers.IO) {
                    Form.entries.map { inner -> inner.locked { token() } } +
                        shop.sellBlocking(seat) { token() } +
                        coroutineScope { async(Dispatchers.Default) { token() }.await() } +
                        shop.sellReactively(seat) { shop.sell(seat) { token() } }.awaitSingle() +
                        shop.streamLater(seat) { token() }.first()
                }
            assertThat(seen).hasSize(7).containsOnly(token)
            assertThat(isFree()).isFalse
        }
        eventually { !a.locks.holds(resource) }
    }

    @ParameterizedTest
    @EnumSource
    fun anotherCoroutineOnTheSameThreadHasNoLease(form: Form) = test {
        Executors.newSingleThreadExecutor().asCoroutineDispatcher().use { singleThread ->
            val work = SlowCleanUp().apply { finishCleanup.complete(Unit) }
            val holder = launch(singleThread) { form.locked { work.run() } }
            work.started.await()

            withContext(singleThread) {
                assertThat(a.locks.current()).isEmpty
                assertThat(catchFailure { shop.sellById(SeatId(seat)) })
                    .isInstanceOf(LockNotAcquiredException::class.java)
                assertThat(catchFailure { shop.sellBlocking(seat) {} })
                    .isInstanceOf(LockNotAcquiredException::class.java)
            }
            holder.cancelAndJoin()
        }
    }

    @ParameterizedTest
    @EnumSource
    fun transactionOnAnotherThreadCommitsOnlyUnderLease(form: Form) = test {
        suspend fun insert(sold: Int) =
            withContext(Dispatchers.IO) {
                a.getBean<TransactionTemplate>().executeWithoutResult {
                    a.getBean<JdbcFencingGuard>().check(a.locks.current().orElseThrow())
                    a.getBean<JdbcTemplate>().update("insert into sales values (?, ?)", seat, sold)
                }
            }

        val failure = catchFailure {
            form.locked {
                insert(1)
                a.locks.revoke(resource)
                insert(2)
            }
        }

        assertThat(failure).isNotNull
        assertThat(sold()).containsExactly(1)
    }

    @ParameterizedTest
    @EnumSource
    fun lostLeaseIsVisibleOnOtherThreadsAndReported(form: Form) = test {
        var onThread: Throwable? = null

        val failure = catchFailure {
            form.locked {
                a.locks.revoke(resource)
                onThread = withContext(Dispatchers.IO) { catchFailure { a.locks.ensureHeld() } }
            }
        }

        assertThat(listOf(onThread, failure)).hasOnlyElementsOfType(LeaseLostException::class.java)
    }

    @ParameterizedTest
    @EnumSource
    fun leaseLossCancelsWorkWithOnLostInterrupt(form: Form) = test {
        val body: suspend () -> Any = {
            a.locks.revoke(resource)
            awaitCancellation()
        }

        val failure = catchFailure {
            when (form) {
                Form.SUSPEND -> shop.sellUntilLost(seat, body)
                Form.FLOW -> shop.streamUntilLost(seat, body).toList()
                Form.CODE ->
                    a.locks.withLock(resource, a.locks.optionsFor(resource).withOnLost(OnLost.INTERRUPT)) { body() }
            }
        }

        assertThat(failure).isInstanceOf(LeaseLostException::class.java)
    }

    @ParameterizedTest
    @EnumSource
    fun cancellationReleasesLockAfterCleanup(form: Form) = test {
        val work = SlowCleanUp()
        val holder = launch { form.locked { shop.throughProxy { work.run() } } }
        work.started.await()

        holder.cancel()
        work.cleanupStarted.await()
        assertThat(isFree()).isFalse
        assertThat(holder.isCompleted).isFalse

        work.finishCleanup.complete(Unit)
        holder.join()
        assertThat(isFree()).isTrue
    }

    @ParameterizedTest
    @EnumSource
    fun cancellationEndsWait(form: Form) = test {
        val ran = CompletableDeferred<Unit>()
        b.locks.acquire(resource).use {
            val waiter = launch { form.locked { ran.complete(Unit) } }
            eventually { waiterCount() == 1 }
            waiter.cancelAndJoin()
            eventually { waiterCount() == 0 }
        }

        assertThat(form.locked { ran.isCompleted }).isEqualTo(false)
    }

    @ParameterizedTest
    @EnumSource
    fun cancellationAtAnyPointLeaksNoLease(form: Form) = test {
        repeat(300) { round ->
            val caller =
                launch(if (round % 2 == 0) Dispatchers.Unconfined else Dispatchers.IO) { form.locked { yield() } }
            repeat(round) { yield() }
            caller.cancelAndJoin()
        }

        eventually { !a.locks.holds(resource) && waiterCount() == 0 }
    }

    @ParameterizedTest
    @EnumSource
    fun checkedExceptionReachesCallerAfterRelease(form: Form) = test {
        assertThat(catchFailure { form.locked { throw IOException("no paper") } })
            .isInstanceOf(IOException::class.java)
            .hasMessage("no paper")
        assertThat(isFree()).isTrue
    }

    @Test
    fun flowHoldsLockWhileCollected() = test {
        val values = shop.values(seat)
        assertThat(isFree()).isTrue

        assertThat(values.map { isFree() }.toList()).containsExactly(false, false, false)
        // The release may reserve the lock for the other instance, until that has withdrawn its refused attempt
        eventually { isFree() }
        assertThat(values.first()).isEqualTo(seat)
        assertThat(isFree()).isTrue
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("dispatchers")
    fun flowKeepsLeaseAfterCollectorSuspends(dispatcher: CoroutineDispatcher) = test {
        val seen =
            withContext(dispatcher) {
                shop.streamThrice(seat) { a.locks.current().isPresent }.onEach { switchThread() }.toList()
            }

        assertThat(seen).containsExactly(true, true, true)
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("dispatchers")
    fun callerHasNoLeaseAfterCall(dispatcher: CoroutineDispatcher) = test {
        withContext(dispatcher) {
            for (form in Form.entries) {
                // Because of the outer lease, the inner release completes without suspending
                form.locked {
                    val outer = a.locks.current().orElseThrow()
                    Form.entries.forEach { inner ->
                        inner.locked { switchThread() }
                        assertThat(a.locks.current()).containsSame(outer)
                    }
                }
                assertThat(a.locks.current()).isEmpty
            }
        }
    }

    /** Always suspends, and resumes on another thread unless the dispatcher chooses the thread. */
    private suspend fun switchThread() = Mono.just(Unit).delayElement(Duration.ofMillis(1)).awaitSingle()

    @Test
    fun skippedCallReturnsNothing() = test {
        b.locks.acquire(resource).use {
            assertThat(shop.nullable(seat)).isNull()
            assertThat(shop.nullableBlocking(seat)).isNull()
            assertThat(shop.optional(seat)).isEmpty
            assertThat(shop.values(seat).toList()).isEmpty()
        }
    }

    @Test
    fun valueClassesAndDefaultArgumentsWork() = test { assertThat(shop.sellById(SeatId(seat))).isEqualTo(seat + 5) }

    @Test
    fun oneLeaseCoversSeveralLocks() = test {
        val resources = listOf(resource, Resource.of("row", seat))

        a.locks.withLock(LockSet.of(resources, a.locks::optionsFor)) { lease: Lease ->
            assertThat(withContext(Dispatchers.IO) { a.locks.current() }).containsSame(lease)
            assertThat(shop.sellBlocking(seat) { token() }).isEqualTo(lease.byResource().getValue(resource).token())
        }

        assertThat(resources.filter(a.locks::holds)).isEmpty()
    }

    companion object {
        private val instances = Instances(Shop::class)
        private val a =
            instances.start().apply { getBean<JdbcTemplate>().execute("create table sales (seat text, sold int)") }
        private val b = instances.start()

        @JvmStatic fun dispatchers() = listOf(Dispatchers.Default, Dispatchers.Unconfined)

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
