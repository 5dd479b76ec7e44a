package io.coordination.kotlin

import io.coordination.annotation.LeaderOnly
import io.coordination.annotation.LeaderOnly.Elsewhere
import io.coordination.annotation.SchedulerLock
import io.coordination.election.InstanceCoordinator
import io.coordination.election.NotLeaderException
import io.coordination.job.JobRun.Outcome
import io.coordination.job.ScheduledJobs
import java.time.Instant
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.future.await
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.beans.factory.getBean
import org.springframework.context.ConfigurableApplicationContext
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

class CoroutineJobTests {

    @Service
    class Office(private val jobs: ScheduledJobs, private val coordinator: InstanceCoordinator) {
        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "suspending")
        suspend fun suspending() = record("suspending")

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "flowing")
        fun flowing(): Flow<Unit> = flow { emit(record("flowing")) }

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "leading")
        @LeaderOnly("jobs")
        suspend fun leading() = record(if (coordinator.isLeader("jobs")) "leading" else "following")

        @Scheduled(fixedDelay = 200)
        @SchedulerLock(name = "failing")
        suspend fun failing() {
            yield()
            error("no paper")
        }

        private suspend fun record(job: String) {
            val tick = withContext(Dispatchers.IO) { jobs.currentTick().orElseThrow() }
            ticks.computeIfAbsent(job) { CopyOnWriteArrayList() }.add(tick.time())
        }

        @LeaderOnly("expiry") suspend fun expire(body: suspend () -> Any): Any? = body()

        @LeaderOnly("expiry") fun expireEach(body: suspend () -> Any): Flow<Any> = flow { emit(body()) }

        @LeaderOnly("expiry", elsewhere = Elsewhere.FAIL) suspend fun expireOrFail(): Int = 1
    }

    private val ConfigurableApplicationContext.coordinator
        get() = getBean<InstanceCoordinator>()

    private suspend fun awaitLeaderAndFollower(): List<ConfigurableApplicationContext> {
        eventually { contexts.any { it.coordinator.isLeader("expiry") } }
        return contexts.sortedByDescending { it.coordinator.isLeader("expiry") }
    }

    private suspend fun ConfigurableApplicationContext.expire(form: String, body: suspend () -> Any): Any? =
        if (form == "suspend") getBean<Office>().expire(body)
        else getBean<Office>().expireEach(body).toList().singleOrNull()

    private fun outcomes(job: String) =
        contexts[0].getBean<ScheduledJobs>().histories()[job].orEmpty().map { it.outcome() }

    @ParameterizedTest
    @ValueSource(strings = ["suspending", "flowing", "leading"])
    fun eachTickRunsOnce(job: String) = test {
        eventually { ticks[job].orEmpty().size >= 3 && Outcome.SUCCEEDED in outcomes(job) }

        assertThat(ticks[job]).doesNotHaveDuplicates()
        assertThat(ticks).doesNotContainKey("following")
        assertThat(outcomes(job)).doesNotContain(Outcome.FAILED)
    }

    @Test
    fun failureAfterSuspensionIsRecordedInHistory() = test {
        eventually { Outcome.FAILED in outcomes("failing") }

        assertThat(outcomes("failing")).doesNotContain(Outcome.SUCCEEDED)
    }

    @ParameterizedTest
    @ValueSource(strings = ["suspend", "flow"])
    fun onlyLeaderRunsAndSeesItsTermOnEveryThread(form: String) = test {
        val (leader, follower) = awaitLeaderAndFollower()

        assertThat(leader.expire(form) { withContext(Dispatchers.IO) { leader.locks.current().orElseThrow().token() } })
            .isEqualTo(leader.coordinator.leadership("expiry").orElseThrow().term())
        assertThat(follower.expire(form) { error("ran") }).isNull()
        assertThat(catchFailure { follower.getBean<Office>().expireOrFail() })
            .isInstanceOf(NotLeaderException::class.java)
    }

    @ParameterizedTest
    @ValueSource(strings = ["suspend", "flow"])
    fun stepDownCancelsWorkAndWaitsForIt(form: String) = test {
        val (leader, follower) = awaitLeaderAndFollower()
        val lease = leader.coordinator.leadership("expiry").orElseThrow().lease()
        val work = SlowCleanUp()
        val caller = async { catchFailure { leader.expire(form) { work.run() } } }
        work.started.await()

        val steppedDown = leader.coordinator.stepDown("expiry")
        work.cleanupStarted.await()
        lease.ensureHeld()
        work.finishCleanup.complete(Unit)
        steppedDown.await()

        assertThat(caller.await()).isInstanceOf(NotLeaderException::class.java)
        eventually { follower.coordinator.isLeader("expiry") }
    }

    companion object {
        private val ticks = ConcurrentHashMap<String, MutableList<Instant>>()
        private val instances =
            Instances(
                Office::class,
                properties =
                    listOf(
                        "coordination.election.groups.jobs.priority=0",
                        "coordination.election.groups.expiry.lease=6s",
                        "spring.task.scheduling.pool.size=4",
                    ),
            )
        private val contexts = listOf(instances.start(), instances.start())

        @JvmStatic @AfterAll fun stop() = instances.close()
    }
}
