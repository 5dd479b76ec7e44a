package io.coordination.kotlin

import io.coordination.annotation.AtomicOperation
import io.coordination.annotation.CausalListener
import io.coordination.causal.CrossInstanceSynchronizer
import io.coordination.causal.MessageType
import io.coordination.durable.DurableListeners
import java.util.concurrent.CopyOnWriteArrayList
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.getBean
import org.springframework.stereotype.Service

/** Tests stored work whose Kotlin classes differ in the version that reads it. */
class ChangedClassesTests {

    @JvmInline value class Seat(val name: String)

    data class Order(val seat: Seat, val cents: Int, val isPaid: Boolean, val tags: Set<String> = setOf("a", "b")) {
        val label by lazy { seat.name }
    }

    @MessageType("Order")
    data class Extended(
        val seat: Seat,
        val cents: Int,
        val isPaid: Boolean,
        val tags: Set<String>,
        val currency: String = "EUR",
        val note: String?,
    ) {
        val label by lazy { seat.name }
    }

    @MessageType("Order")
    data class Renamed(val seat: Seat, val amount: Int = 0, val isPaid: Boolean, val tags: Set<String>)

    @Service
    class Shop {
        val received = CopyOnWriteArrayList<Any>()

        @CausalListener("orders", name = "extended")
        fun extended(order: Extended) {
            received += order
        }

        @CausalListener("copies", name = "renamed")
        fun renamed(order: Renamed) {
            received += order
        }

        @AtomicOperation(name = "charge", id = "#id", durable = true)
        suspend fun charge(id: String, order: Order): Order = order.also { received += id }
    }

    @Test
    fun defaultValueIsAddedButNeverReplacesARenamedField() = test {
        val properties =
            listOf(
                "coordination.messages.topics.orders.publish=durable",
                "coordination.messages.topics.copies.publish=durable",
                "coordination.messages.unreadable-timeout=0s",
            )
        Instances(Shop::class, properties = properties).use { instances ->
            val instance = instances.start()
            val shop = instance.getBean<Shop>()
            val listeners = instance.getBean<DurableListeners>()
            val order = Order(Seat("A-12"), 700, true)
            repeat(2) { assertThat(shop.charge("o1", order)).isEqualTo(order) }

            listOf("orders", "copies").forEach { instance.getBean<CrossInstanceSynchronizer>().publish(it, order) }

            eventually { shop.received.size == 2 && listeners.deadLetters(null, 9).isNotEmpty() }
            assertThat(shop.received).containsExactly("o1", Extended(order.seat, 700, true, order.tags, note = null))
            assertThat(listeners.deadLetters("renamed", 9).single().error()).contains("amount")
        }
    }
}
