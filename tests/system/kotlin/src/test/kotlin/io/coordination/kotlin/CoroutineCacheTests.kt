package io.coordination.kotlin

import io.coordination.annotation.WithLock
import java.util.UUID
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.beans.factory.getBean
import org.springframework.cache.CacheManager
import org.springframework.cache.annotation.CacheEvict
import org.springframework.cache.annotation.CachePut
import org.springframework.cache.annotation.Cacheable
import org.springframework.cache.annotation.EnableCaching
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import reactor.core.publisher.Mono

/** Coordinated caches with suspending functions, and with R2DBC transactions. */
class CoroutineCacheTests {

    data class Seat(val hall: UUID = UUID.randomUUID(), val number: Int = 1)

    @EnableCaching class Caching

    @Service
    class Prices {
        @Cacheable("prices", key = "#p0") suspend fun get(seat: Seat, load: suspend () -> String) = load()

        @Cacheable("prices", key = "#p0", sync = true)
        suspend fun getOnce(seat: Seat, load: suspend () -> String) = load()

        @Cacheable("prices", key = "#p0") fun getMono(seat: Seat, load: Mono<String>) = load

        @WithLock(name = "prices")
        @CachePut("prices", key = "#p0")
        @Transactional
        suspend fun put(seat: Seat, price: String) = price.also { yield() }

        @CacheEvict("prices") suspend fun evict(seat: Seat) = yield()

        @CacheEvict("prices")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        suspend fun evictInNewTransaction(seat: Seat) = yield()

        @Transactional suspend fun inTransaction(body: suspend () -> Unit) = body()
    }

    enum class Read {
        SUSPENDING,
        SYNC,
        MONO,
    }

    private val seat = Seat()
    private val prices = first.getBean<Prices>()
    private val here = first.getBean<CacheManager>().getCache("prices")!!
    private val elsewhere = second.getBean<CacheManager>().getCache("prices")!!

    private suspend fun Read.get(load: suspend () -> String): String =
        when (this) {
            Read.SUSPENDING -> prices.get(seat, load)
            Read.SYNC -> prices.getOnce(seat, load)
            Read.MONO -> prices.getMono(seat, mono { load() }).awaitSingle()
        }

    private suspend fun evictElsewhere() {
        here.putIfAbsent(seat, "marker")
        elsewhere.evict(seat)
        eventually { here.get(seat) == null }
    }

    private suspend fun rollingBack(body: suspend () -> Unit) {
        assertThat(
                catchFailure {
                    prices.inTransaction {
                        body()
                        error("rolled back")
                    }
                }
            )
            .hasMessage("rolled back")
    }

    @ParameterizedTest
    @EnumSource
    fun loadThatOverlapsAnEvictionIsNotCached(read: Read) = test {
        assertThat(read.get { "old".also { evictElsewhere() } }).isEqualTo("old")

        assertThat(read.get { "new" }).isEqualTo("new")
    }

    @ParameterizedTest
    @EnumSource
    fun loadIsCachedOnlyWithItsTransaction(read: Read) = test {
        rollingBack { read.get { "uncommitted" } }
        prices.inTransaction { read.get { "committed" } }

        assertThat(read.get { "loaded again" }).isEqualTo("committed")
    }

    @ParameterizedTest
    @EnumSource
    fun loadFromOlderSnapshotIsNotCached(read: Read) = test {
        prices.inTransaction {
            evictElsewhere()
            read.get { "old" }
        }

        assertThat(here.get(seat)).isNull()
    }

    @ParameterizedTest
    @EnumSource
    fun onlyTheTransactionSeesItsChanges(read: Read) = test {
        read.get { "old" }

        prices.inTransaction {
            prices.evict(seat)
            assertThat(read.get { "loaded again" }).isEqualTo("loaded again")
            prices.put(seat, "new")
            assertThat(read.get { "loaded again" }).isEqualTo("new")
            assertThat(here.get(seat)?.get()).isEqualTo("old")
        }

        assertThat(here.get(seat)?.get()).isEqualTo("new")
    }

    @Test
    fun onlyCommittedChangesEvictElsewhere() = test {
        val other = Seat()
        listOf(seat, other).forEach { elsewhere.putIfAbsent(it, "old") }

        rollingBack { prices.put(other, "uncommitted") }
        rollingBack { prices.evictInNewTransaction(seat) }

        eventually { elsewhere.get(seat) == null }
        assertThat(elsewhere.get(other)?.get()).isEqualTo("old")
        assertThat(here.get(other)).isNull()
    }

    @Test
    fun directEvictionIsRepeatedAfterTheTransaction() = test {
        prices.inTransaction {
            here.evict(seat)
            here.putIfAbsent(seat, "old")
            assertThat(here.get(seat)).isNotNull
        }

        eventually { here.get(seat) == null }
    }

    @Test
    fun dataClassWithItsOwnEqualsClearsElsewhere() = test {
        data class Show(val id: Int, val title: String) {
            override fun equals(other: Any?) = other is Show && other.id == id

            override fun hashCode() = id
        }
        elsewhere.putIfAbsent(Show(1, "old"), "old")

        here.evict(Show(1, "new"))

        eventually { elsewhere.get(Show(1, "old")) == null }
    }

    private companion object {
        val instances =
            Instances(
                Caching::class,
                ConcurrentMapCacheManager::class,
                CoroutineTransactionTests.R2dbc::class,
                Prices::class,
                properties = listOf("coordination.caches.names=prices"),
            )
        val first = instances.start()
        val second = instances.start()

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
