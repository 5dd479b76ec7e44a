package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Pause;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the lines that release 0.4 has added to the state of a job. Stores and voters keep this text. */
class ReleasedJobNotesTests {

    private static final String RELEASED = """
            job 1000 2000 3 true 4000 5000
            cursor pZo%C3%AB+%2B+1 6000
            paused
            duration 7000
            skipped SKIPPED 8000 SCHEDULE 1 box-a 9000 0   NO_THREAD 2
            unlisted SKIPPED 8000 SCHEDULE 1 box-a 9000 0   LOCK_BUSY 5
            """;

    @Test
    void notesAreReadAndWritten() {
        JobTick tick = new JobTick(Instant.ofEpochSecond(8), JobTick.Cause.SCHEDULE, 1);
        JobRun skipped =
                new JobRun(tick, "box-a", Instant.ofEpochSecond(9), Duration.ZERO, JobRun.Outcome.SKIPPED, null);

        JobState state = JobFormat.parseState("billing", new JobStore.Row(1, RELEASED));

        assertThat(state.notes())
                .isEqualTo(new JobNotes(
                        new Pause("Zoë + 1", Instant.ofEpochSecond(6), false),
                        Duration.ofSeconds(7),
                        skipped.withSkip(JobRun.SkipReason.NO_THREAD, 2),
                        skipped.withSkip(JobRun.SkipReason.LOCK_BUSY, 5)));
        // The last field of the first line is no longer used
        assertThat(JobFormat.format(state)).isEqualTo(RELEASED.replace(" 5000", " 0"));
    }
}
