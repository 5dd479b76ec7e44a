package io.coordination.kotlin

import io.coordination.annotation.WithLock
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import org.springframework.stereotype.Service

@ExtendWith(OutputCaptureExtension::class)
class SelfInvocationTests {

    @Service
    class Orders {
        @WithLock(name = "order") fun ship(id: Long, express: Boolean = false) = Unit

        @WithLock(name = "order") suspend fun pack(id: Long) = yield()

        fun defaultArgument() = ship(1)

        fun inlined(ids: List<Long>) = ids.forEach { with(this) { ship(it, true) } }

        fun lambda() = Runnable { ship(1, true) }

        fun reference(): (Long, Boolean) -> Unit = ::ship

        suspend fun afterSuspension() {
            yield()
            pack(1)
        }

        suspend fun inCoroutine() = withContext(Dispatchers.IO) { pack(1) }

        @WithLock(name = "order")
        suspend fun sameLock() {
            pack(1)
            ship(1)
        }

        suspend fun onAnotherObject(other: Orders) {
            other.pack(1)
            other.ship(1)
        }
    }

    @Test
    fun callsOnTheSameObjectAreReported(output: CapturedOutput) {
        Instances(Orders::class).use { it.start() }

        val callers = Regex("""Orders\.(\w+)\([^)]*\) calls """).findAll(output).map { it.groupValues[1] }.toList()
        assertThat(callers)
            .containsExactlyInAnyOrder(
                "defaultArgument",
                "inlined",
                "lambda",
                "reference",
                "afterSuspension",
                "inCoroutine",
            )
    }
}
