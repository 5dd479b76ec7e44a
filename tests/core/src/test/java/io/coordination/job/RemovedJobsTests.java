package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.internal.JobIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovedJobsTests {

    private static final Schedule YEARLY = new Schedule.FixedRate(Duration.ofDays(365));

    private final VirtualJobs jobs = new VirtualJobs();
    private final List<List<Instant>> ticks = new ArrayList<>();

    private JobRegistry start(String node, String... names) {
        JobRegistry instance = jobs.start(node);
        List.of(names).forEach(name -> ticks.add(jobs.add(instance, JobIdentity.of(name), YEARLY)));
        jobs.advanceSeconds(1);
        return instance;
    }

    @Test
    void rowIsDeletedAfterTheRetentionUnlessAnInstanceHasItsJob() {
        start("old", "removed", "kept").close();
        start("web", "kept");
        start("worker", "paused").pause("paused");

        jobs.time.advance(JobStore.RETENTION.minusDays(1));
        assertThat(jobs.row("removed")).isNotNull();
        jobs.time.advance(Duration.ofDays(3));

        List<String> names = List.of("removed", "kept", "paused");
        assertThat(jobs.store.read(names).rows()).containsOnlyKeys("kept", "paused");
        assertThat(jobs.store.histories(names)).containsOnlyKeys("kept", "paused");
        assertThat(ticks.stream().flatMap(List::stream))
                .as("one run of each job")
                .hasSize(3);
    }

    @Test
    void longDowntimeDeletesNoJobOfAnInstanceThatStartsSecond() {
        JobRegistry old = start("old", "first", "second");
        old.pause("second");
        old.close();
        jobs.time.advance(JobStore.RETENTION.plusDays(1));

        start("web", "first");
        jobs.advanceSeconds(300);
        JobRegistry worker = start("worker", "second");
        jobs.time.advance(Duration.ofDays(2));

        assertThat(worker.statuses().get(0).pause()).isNotNull();
        assertThat(ticks.stream().flatMap(List::stream))
                .as("one run of each job")
                .hasSize(2);
    }
}
