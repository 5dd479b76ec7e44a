package io.coordination.process;

import static io.coordination.process.Applications.await;
import static io.coordination.process.SchedulingInstance.PLAIN;
import static io.coordination.process.SchedulingInstance.RELIABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.support.server.RealRedis;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Three processes share two jobs that are due every second. One process is killed while running both jobs, and a second
 * is paused during a run.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class KilledJobTests {

    private static final long PERIOD_MILLIS = 1_000;

    /**
     * The test tables. The tables {@code attempt} and {@code work} have no unique key on the tick, so that a repeated
     * tick is visible.
     */
    private static final String TABLES = """
            create table hold (job text);
            create table attempt (
                id bigint generated always as identity, job text, tick bigint, number int, cause text, node text, held boolean,
                began timestamptz default clock_timestamp());
            create table work (attempt bigint, ended timestamptz default clock_timestamp());
            create view done as select * from attempt join work on work.attempt = attempt.id;
            create table history (
                job text, tick bigint, number int, cause text, node text, outcome text, primary key (job, tick, number, node, outcome))
            """;

    private record Attempt(long tick, int number, String node) {}

    @Test
    void killedRunIsRetriedOnlyIfRetriesAreEnabled() throws Exception {
        killAndPause(Store.POSTGRESQL);
    }

    @Test
    @Tag("soak")
    void killedRunIsRetriedWithRedis() throws Exception {
        killAndPause(Store.REDIS);
    }

    private static void killAndPause(Store store) throws Exception {
        try (Applications cluster =
                new Applications("killed-job-" + store.name().toLowerCase(Locale.ROOT))) {
            cluster.jdbc.execute(TABLES);
            // Start the first process alone, so that it runs both jobs
            start(cluster, store, "a");
            awaitTicks(cluster, 1);
            Attempt lostAttempt = blockNextRun(cluster, PLAIN);
            Attempt killedAttempt = blockNextRun(cluster, RELIABLE);
            start(cluster, store, "b", "c");
            await("three processes are running", () -> cluster.queryLong("select count(*) from event") == 3);

            cluster.kill("a");
            awaitTicks(cluster, 2);

            // Block both jobs. A run that is paused before its first write would record its tick after later ones.
            Attempt blockedAttempt = blockNextRun(cluster, PLAIN);
            Attempt pausedAttempt = blockNextRun(cluster, RELIABLE);
            cluster.signal(pausedAttempt.node(), "STOP");
            cluster.sendLine(blockedAttempt.node());
            await(
                    "another process repeats the paused run",
                    () -> completedTicks(cluster, RELIABLE).contains(pausedAttempt.tick()));
            awaitTicks(cluster, 1);
            cluster.signal(pausedAttempt.node(), "CONT");
            cluster.sendLine(pausedAttempt.node());
            awaitTicks(cluster, 3);
            cluster.killAll();

            assertLostOnlyTheInterruptedTick(cluster, lostAttempt);
            assertEachTickCompletedOnce(cluster, List.of(killedAttempt, pausedAttempt));
            assertNoOverlap(cluster);
            assertHistoryMatches(cluster);
        }
    }

    private static void start(Applications cluster, Store store, String... nodes) throws IOException {
        Map<String, Object> properties = new HashMap<>(
                Map.of("spring.datasource.url", cluster.delayedUrl(), "coordination.jdbc.initialize-schema", "always"));
        if (store == Store.REDIS) {
            properties.put("coordination.store", "redis");
            properties.put("process.redis", RealRedis.connections().getPort());
        }
        for (String node : nodes) {
            cluster.start(SchedulingInstance.class, node, properties);
        }
    }

    /** Waits until each job has completed the given number of future ticks. */
    private static void awaitTicks(Applications cluster, int ticks) {
        long now = System.currentTimeMillis();
        for (String job : List.of(PLAIN, RELIABLE)) {
            await(
                    job + " has run " + ticks + " times",
                    () -> cluster.queryLong("select count(*) from done where job = ? and tick > ?", job, now) >= ticks);
        }
    }

    /** Makes the next run of the job wait before its commit, and returns that run. */
    private static Attempt blockNextRun(Applications cluster, String job) {
        cluster.jdbc.update("insert into hold values (?)", job);
        await("a run of " + job + " is waiting", () -> cluster.queryLong("select count(*) from hold") == 0);
        return queryAttempts(cluster, "attempt where held and job = ? order by id desc", job)
                .get(0);
    }

    private static void assertLostOnlyTheInterruptedTick(Applications cluster, Attempt lostAttempt) {
        assertThat(queryAttempts(cluster, "attempt where job = ? order by id", PLAIN))
                .as("runs of the job with default settings")
                .allMatch(attempt -> attempt.number() == 1)
                .extracting(Attempt::tick)
                .doesNotHaveDuplicates()
                .isSorted();
        assertThat(completedTicks(cluster, PLAIN))
                .as("ticks completed by the job with default settings")
                .doesNotContain(lostAttempt.tick(), lostAttempt.tick() + PERIOD_MILLIS);
        assertThat(queryAttempts(cluster, "history where job = ? and outcome = 'CRASHED'", PLAIN))
                .contains(lostAttempt);
    }

    private static void assertEachTickCompletedOnce(Applications cluster, List<Attempt> interrupted) {
        List<Long> ticks = completedTicks(cluster, RELIABLE);
        assertThat(ticks)
                .as("ticks completed by the reliable job")
                .isEqualTo(LongStream.iterate(ticks.get(0), tick -> tick + PERIOD_MILLIS)
                        .limit(ticks.size())
                        .boxed()
                        .toList());
        for (Attempt first : interrupted) {
            List<Attempt> tickAttempts =
                    queryAttempts(cluster, "attempt where job = ? and tick = ? order by id", RELIABLE, first.tick());
            assertThat(tickAttempts).extracting(Attempt::number).containsExactly(1, 2);
            assertThat(queryAttempts(cluster, "done where job = ? and tick = ?", RELIABLE, first.tick()))
                    .containsExactly(tickAttempts.get(1));
        }
        assertThat(cluster.queryLong("select count(*) - count(distinct tick) from attempt where job = ?", RELIABLE))
                .as("repeated runs")
                .isEqualTo(interrupted.size());
        assertThat(queryAttempts(cluster, "history where job = ? and outcome = 'CRASHED' order by tick", RELIABLE))
                .isEqualTo(interrupted);
        assertThat(queryAttempts(cluster, "done where job = ? and cause = 'CATCH_UP'", RELIABLE))
                .isNotEmpty();
    }

    private static void assertNoOverlap(Applications cluster) {
        assertThat(cluster.jdbc.queryForList("""
                        select * from done, attempt other
                        where other.job = done.job and other.id <> done.id and other.began between done.began and done.ended
                        """))
                .as("runs that began during another run")
                .isEmpty();
    }

    private static void assertHistoryMatches(Applications cluster) {
        String succeeded = "select job, tick, number, cause, node from history where outcome = 'SUCCEEDED'";
        String done = "select job, tick, number, cause, node from done";
        assertThat(cluster.jdbc.queryForList(succeeded + " except " + done))
                .as("successes in the history without a commit")
                .isEmpty();
        // Each run copies the history of the earlier runs into the table, so the last run is missing
        String exceptLastRun = " where id < (select max(id) from attempt where job = done.job)";
        assertThat(cluster.jdbc.queryForList(done + exceptLastRun + " except " + succeeded))
                .as("committed runs missing from the history")
                .isEmpty();
    }

    /** Returns the completed ticks in run order. */
    private static List<Long> completedTicks(Applications cluster, String job) {
        return cluster.jdbc.queryForList("select tick from done where job = ? order by id", Long.class, job);
    }

    private static List<Attempt> queryAttempts(Applications cluster, String from, Object... arguments) {
        return cluster.jdbc.query(
                "select tick, number, node from " + from,
                (row, index) -> new Attempt(row.getLong(1), row.getInt(2), row.getString(3)),
                arguments);
    }
}
