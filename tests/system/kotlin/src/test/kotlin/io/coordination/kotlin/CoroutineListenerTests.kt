package io.coordination.kotlin

import io.coordination.annotation.CausalListener
import io.coordination.annotation.WithLock
import io.coordination.causal.CrossInstanceSynchronizer
import io.coordination.causal.ReceivedMessage
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.beans.factory.getBean
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service

class CoroutineListenerTests {

    data class Sold(val number: Int, val note: String? = null)

    @Service
    class Listeners(private val jdbc: JdbcTemplate) {
        val received = CopyOnWriteArrayList<Any>()

        @CausalListener("suspending")
        suspend fun suspending(sold: Sold, message: ReceivedMessage<Sold>) {
            withContext(Dispatchers.IO) { received += message.payload() }
        }

        @CausalListener("flowing")
        fun flowing(sold: Sold): Flow<Boolean> = flow { emit(withContext(Dispatchers.IO) { received.add(sold) }) }

        @CausalListener("locked")
        @WithLock(name = "seat", key = "#sold.number")
        suspend fun locked(sold: Sold) {
            withContext(Dispatchers.IO) { received += sold }
        }

        @CausalListener("slow", timeout = "2s", attempts = 1)
        suspend fun slow(sold: Sold) {
            try {
                if (sold.number == 1) work.run()
            } finally {
                received += sold
            }
        }

        @CausalListener("shipped", oncePerApplication = true, key = "#sold.number")
        suspend fun ship(sold: Sold) {
            jdbc.update("insert into shipped values (?)", sold.number)
            yield()
            check(!failures.remove(sold))
            received += sold
        }
    }

    private val received = instance.getBean<Listeners>().received.apply { clear() }

    private fun publish(topic: String, sold: Sold) = instance.getBean<CrossInstanceSynchronizer>().publish(topic, sold)

    @ParameterizedTest
    @ValueSource(strings = ["suspending", "flowing", "locked"])
    fun messagesAreHandledInOrder(topic: String) = test {
        val sales = List(50) { Sold(it) }

        sales.forEach { publish(topic, it) }

        eventually { received.size >= sales.size }
        assertThat(received).isEqualTo(sales)
    }

    @Test
    fun nextMessageWaitsForTimedOutListener() = test {
        publish("slow", Sold(1))
        publish("slow", Sold(2))

        work.cleanupStarted.await()
        publish("suspending", Sold(0))
        eventually { Sold(0) in received }
        work.finishCleanup.complete(Unit)

        eventually { received.size == 3 }
        assertThat(received).containsExactly(Sold(0), Sold(1), Sold(2))
    }

    @Test
    fun failureAfterSuspensionRollsBackAndIsRetried() = test {
        val jdbc = instance.getBean<JdbcTemplate>()
        jdbc.execute("create table shipped (number int)")
        failures += Sold(7)

        publish("shipped", Sold(7))

        eventually { received.isNotEmpty() && jdbc.queryForList("select * from shipped").isNotEmpty() }
        assertThat(failures).isEmpty()
        assertThat(jdbc.queryForList("select * from shipped")).hasSize(1)
    }

    companion object {
        private val work = SlowCleanUp()
        private val failures = CopyOnWriteArrayList<Sold>()
        private val instances =
            Instances(Listeners::class, properties = listOf("coordination.messages.topics.shipped.publish=durable"))
        private val instance = instances.start()

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
