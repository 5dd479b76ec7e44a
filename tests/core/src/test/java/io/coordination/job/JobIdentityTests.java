package io.coordination.job;

import static io.coordination.job.VirtualJobs.EVERY_SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.job.internal.JobIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Versions of an application that differ in the methods of one lock run side by side. */
class JobIdentityTests {

    private static final Schedule EVERY_TWO_SECONDS = new Schedule.FixedRate(Duration.ofSeconds(2));

    private final VirtualJobs jobs = new VirtualJobs();
    private final JobRegistry older = jobs.start("older");
    private final JobRegistry newer = jobs.start("newer");

    private static JobIdentity method(String name, boolean hasDistinctSchedules, String... others) {
        return new JobIdentity(
                "billing",
                "billing (" + name + ")",
                Stream.of(others).map(other -> "billing (" + other + ")").collect(Collectors.toSet()),
                hasDistinctSchedules);
    }

    private void assertEachTickRunsOnce(List<Instant> onOlder, List<Instant> onNewer) {
        onOlder.clear();
        onNewer.clear();
        jobs.advanceSeconds(10);
        assertThat(Stream.concat(onOlder.stream(), onNewer.stream()))
                .as("each tick runs once")
                .hasSize(10)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest(name = "same schedule: {0}")
    @ValueSource(booleans = {false, true})
    void addedMethodLeavesFirstJobAsItIs(boolean hasSameSchedule) {
        List<Instant> onOlder = jobs.add(older, method("bill", true), EVERY_SECOND);
        jobs.advanceSeconds(3);

        List<Instant> reminders = jobs.add(
                newer, method("remind", !hasSameSchedule, "bill"), hasSameSchedule ? EVERY_SECOND : EVERY_TWO_SECONDS);
        List<Instant> onNewer = jobs.add(newer, method("bill", !hasSameSchedule, "remind"), EVERY_SECOND);

        assertEachTickRunsOnce(onOlder, onNewer);
        assertThat(newer.names()).containsExactly("billing", "billing (remind)");
        assertThat(newer.status("billing (bill)")).map(JobStatus::name).hasValue("billing");
        assertThat(reminders).hasSizeGreaterThanOrEqualTo(5);
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        new Mutation(
                        "a job's name depends on the other methods of its lock",
                        ".*each tick runs once.*",
                        Mutant.of(
                                RowChoice.class,
                                "Optional.of(choose(rows, timetable))",
                                "Optional.of(identity.defaultName())"))
                .assertDetectedBy(() -> addedMethodLeavesFirstJobAsItIs(false));
    }

    @Test
    void rowWithoutMarkIsRecognizedByItsSchedule() {
        List<Instant> onOlder = jobs.add(older, JobIdentity.of("billing"), EVERY_SECOND);
        jobs.advanceSeconds(3);

        jobs.add(newer, method("remind", true, "bill"), EVERY_TWO_SECONDS);
        List<Instant> onNewer = jobs.add(newer, method("bill", true, "remind"), EVERY_SECOND);

        assertEachTickRunsOnce(onOlder, onNewer);
    }

    @Test
    void removedMethodLeavesOtherJobAsItIs() {
        List<Instant> onOlder = jobs.add(older, method("bill", true, "remind"), EVERY_SECOND);
        jobs.add(older, method("remind", true, "bill"), EVERY_TWO_SECONDS);
        jobs.advanceSeconds(3);

        List<Instant> onNewer = jobs.add(newer, method("bill", true), EVERY_SECOND);

        assertEachTickRunsOnce(onOlder, onNewer);
        assertThat(newer.names()).containsExactly("billing (bill)");
    }

    @Test
    void remainingMethodDoesNotTakeRowOfRemovedOne() {
        jobs.add(older, method("bill", true), EVERY_SECOND);
        jobs.advanceSeconds(3);
        List<Instant> onOlder = jobs.add(jobs.start("middle"), method("remind", false, "bill"), EVERY_SECOND);
        jobs.advanceSeconds(3);
        jobs.overwrite(
                "billing",
                new JobStore.Row(
                        jobs.row("billing").version() + 1, jobs.row("billing").state()));

        List<Instant> onNewer = jobs.add(newer, method("remind", true), EVERY_SECOND);

        assertEachTickRunsOnce(onOlder, onNewer);
        assertThat(newer.names()).containsExactly("billing (remind)");
    }

    @Test
    void renamedMethodKeepsItsJob() {
        List<Instant> onOlder = jobs.add(older, method("bill", true), EVERY_SECOND);
        jobs.advanceSeconds(3);

        List<Instant> onNewer = jobs.add(newer, method("charge", true), EVERY_SECOND);

        assertEachTickRunsOnce(onOlder, onNewer);
    }
}
