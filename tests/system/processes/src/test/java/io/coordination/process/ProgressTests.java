package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTests {

    private final Progress progress = new Progress();

    @Test
    void longestPauseIsTrackedAcrossRestart() {
        report(1, Kind.ACCEPTED, "0", 1, "acquired");
        report(1, Kind.ACCEPTED, "0", 3, "acquired");
        report(2, Kind.ACCEPTED, "1", 8, "acquired");
        report(2, Kind.ACCEPTED, "1", 9, "acquired");
        assertThat(progress.longestPause("box-a", Kind.ACCEPTED)).isEqualTo(Duration.ofSeconds(5));

        progress.resetPauses();
        report(2, Kind.ACCEPTED, "1", 11, "acquired");
        assertThat(progress.longestPause("box-a", Kind.ACCEPTED)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void localOnlyWorkDoesNotCountAsProgress() {
        report(1, Kind.ACCEPTED, LeaderWorkload.GROUP, 1, "leads");
        report(1, Kind.RECEIVED, Line.NO_SEAT, 1, "box-a/1:17");
        assertThat(progress.hasReported("box-a", Kind.ACCEPTED, 0)).isFalse();
        assertThat(progress.hasReported("box-a", Kind.RECEIVED, 0)).isFalse();

        report(1, Kind.RECEIVED, Line.NO_SEAT, 1, "box-b/2:17");
        assertThat(progress.hasReported("box-a", Kind.RECEIVED, 0)).isTrue();
    }

    private void report(int run, Kind kind, String seat, int seconds, String detail) {
        long at = Duration.ofSeconds(seconds).toNanos();
        progress.add(new Run("box-a", run), new Line(kind, seat, 0, at, at, at, detail));
    }
}
