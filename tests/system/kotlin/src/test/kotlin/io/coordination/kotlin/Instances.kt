package io.coordination.kotlin

import io.coordination.lock.DistributedLockManager
import io.coordination.lock.Resource
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres
import java.time.Duration
import java.util.UUID
import kotlin.reflect.KClass
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import org.awaitility.Awaitility.await
import org.springframework.beans.factory.getBean
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.builder.SpringApplicationBuilder
import org.springframework.context.ConfigurableApplicationContext
import org.springframework.scheduling.annotation.EnableScheduling

/** Instances of one application that share a new database on a PostgreSQL server. */
class Instances(private vararg val beans: KClass<*>, private val properties: List<String> = emptyList()) :
    AutoCloseable {

    @EnableAutoConfiguration @EnableScheduling class Application

    private val database = "d" + UUID.randomUUID().toString().replace("-", "")
    private val started = mutableListOf<ConfigurableApplicationContext>()

    init {
        postgres.postgresDatabase.connection.use { it.createStatement().execute("create database $database") }
    }

    fun start(): ConfigurableApplicationContext =
        SpringApplicationBuilder(Application::class.java, *beans.map { it.java }.toTypedArray())
            .properties(
                "spring.main.banner-mode=off",
                "spring.application.name=shop",
                "spring.datasource.url=" + postgres.getJdbcUrl("postgres", database),
                "coordination.store=jdbc",
                "coordination.jdbc.initialize-schema=always",
                "coordination.peers.address=127.0.0.1",
                *properties.toTypedArray(),
            )
            .run()
            .also { started += it }

    override fun close() = started.forEach { it.close() }

    private companion object {
        val postgres: EmbeddedPostgres by lazy { EmbeddedPostgres.start() }
    }
}

val ConfigurableApplicationContext.locks: DistributedLockManager
    get() = getBean()

fun DistributedLockManager.holds(resource: Resource) = status(resource).map { it.held() != null }.orElse(false)

fun DistributedLockManager.isFree(resource: Resource) =
    tryAcquire(resource, optionsFor(resource).withWaitAtMost(Duration.ZERO)).map { it.closeAndWait() }.isPresent

/** Runs a coroutine test. The timeout only serves to end a test that hangs. */
fun test(body: suspend CoroutineScope.() -> Unit) = runBlocking(Dispatchers.Default) { withTimeout(90_000, body) }

suspend fun eventually(condition: () -> Boolean) =
    withContext(Dispatchers.IO) {
        await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).until(condition)
    }

suspend fun catchFailure(call: suspend () -> Any?): Throwable? = runCatching { call() }.exceptionOrNull()

/** Work that runs until it is cancelled, and then keeps cleaning up until the test lets it finish. */
class SlowCleanUp {
    val started = CompletableDeferred<Unit>()
    val cleanupStarted = CompletableDeferred<Unit>()
    val finishCleanup = CompletableDeferred<Unit>()

    suspend fun run(): Nothing {
        try {
            started.complete(Unit)
            awaitCancellation()
        } finally {
            cleanupStarted.complete(Unit)
            withContext(NonCancellable) { finishCleanup.await() }
        }
    }
}
