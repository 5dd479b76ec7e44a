package io.coordination.kotlin

import io.coordination.annotation.AtomicOperation
import io.coordination.annotation.CausalListener
import io.coordination.annotation.WhenBusy
import io.coordination.annotation.WithLock
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.emptyFlow
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.springframework.stereotype.Service

class WrongCoroutinesTests {

    @Service
    class InvalidFunctions {
        @WithLock(name = "a", whenBusy = [WhenBusy.SKIP]) suspend fun skipped(): String = ""

        @WithLock(name = "b") suspend fun deferred(): Deferred<String> = CompletableDeferred()

        @WithLock(name = "c", key = "#p1") suspend fun continuation(seat: String) = Unit

        @AtomicOperation(name = "d", retries = 1) fun retried(): Flow<String> = emptyFlow()

        @CausalListener("e") suspend fun answers(text: String): String = text
    }

    @Test
    fun startupFailureListsAllProblems() {
        Instances(InvalidFunctions::class).use { instances ->
            assertThatThrownBy { instances.start() }
                .hasMessageContainingAll(
                    "skipped(): a skipped call has no value for its return type, which is String",
                    "deferred(): it suspends and returns Deferred",
                    "continuation(String): key",
                    "retried(): retries: a Flux or Flow cannot be retried",
                    "answers(String): it returns String, which would be ignored",
                )
        }
    }
}
