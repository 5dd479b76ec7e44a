package io.coordination.kotlin

import io.coordination.annotation.WithLock
import io.coordination.lock.LeaseLostException
import io.coordination.lock.Resource
import io.r2dbc.spi.ConnectionFactories
import java.net.URI
import java.util.UUID
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.beans.factory.getBean
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.core.env.Environment
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.r2dbc.core.await
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

class CoroutineTransactionTests {

    /** The connection factory is not a bean, so that the application keeps its DataSource. */
    @Configuration
    class R2dbc(environment: Environment) {
        private val address = URI(environment.getRequiredProperty("spring.datasource.url").removePrefix("jdbc:"))
        private val connections =
            ConnectionFactories.get("r2dbc:postgresql://postgres@${address.authority}${address.path}")

        @Bean fun transactionManager() = R2dbcTransactionManager(connections)

        @Bean fun database() = DatabaseClient.create(connections)
    }

    @Service
    class Shop {
        @WithLock(name = "seat", key = "#seat")
        @Transactional
        suspend fun sell(seat: String, body: suspend () -> Unit) = body()

        @WithLock(name = "seat", key = "#seat")
        @Transactional
        fun stream(seat: String, body: suspend () -> Unit): Flow<Unit> = flow { emit(body()) }

        @Transactional suspend fun inTransaction(body: suspend () -> Unit) = body()
    }

    enum class Nesting {
        ONE_FUNCTION,
        ONE_FLOW,
        LOCK_OUTSIDE,
        LOCK_INSIDE,
    }

    private val seat = UUID.randomUUID().toString()
    private val resource = Resource.of("seat", seat)
    private val shop = instance.getBean<Shop>()

    private suspend fun Nesting.sell(afterInsert: suspend () -> Unit) {
        val body = suspend {
            instance.getBean<DatabaseClient>().sql("insert into sales values (:seat)").bind("seat", seat).await()
            afterInsert()
        }
        when (this) {
            Nesting.ONE_FUNCTION -> shop.sell(seat, body)
            Nesting.ONE_FLOW -> shop.stream(seat, body).toList()
            Nesting.LOCK_OUTSIDE -> instance.locks.withLock(resource) { shop.inTransaction(body) }
            Nesting.LOCK_INSIDE -> shop.inTransaction { instance.locks.withLock(resource) { body() } }
        }
    }

    private fun sales() = instance.getBean<JdbcTemplate>().queryForList("select * from sales where seat = ?", seat)

    @ParameterizedTest
    @EnumSource
    fun transactionCommitsOnlyUnderItsLease(nesting: Nesting) = test {
        nesting.sell {}
        assertThat(sales()).hasSize(1)

        assertThat(catchFailure { nesting.sell { instance.locks.revoke(resource) } })
            .isInstanceOf(LeaseLostException::class.java)
        assertThat(sales()).hasSize(1)
    }

    @Test
    fun outerTransactionKeepsLock() = test {
        shop.inTransaction {
            val first = instance.locks.withLock(resource) { it.token() }

            assertThat(instance.locks.holds(resource)).isTrue
            assertThat(instance.locks.withLock(resource) { it.token() }).isEqualTo(first)
        }

        assertThat(instance.locks.holds(resource)).isFalse
    }

    @Test
    fun cancelledFunctionRollsBackBeforeReleasingLock() = test {
        val work = SlowCleanUp()
        val caller = launch { Nesting.ONE_FUNCTION.sell { work.run() } }
        work.started.await()

        caller.cancel()
        work.cleanupStarted.await()
        assertThat(instance.locks.isFree(resource)).isFalse
        work.finishCleanup.complete(Unit)
        caller.join()

        assertThat(sales()).isEmpty()
        assertThat(instance.locks.isFree(resource)).isTrue
    }

    companion object {
        private val instances = Instances(R2dbc::class, Shop::class)
        private val instance =
            instances.start().apply { getBean<JdbcTemplate>().execute("create table sales (seat text)") }

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
