package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTests {

    private final Progress progress = new Progress();

    @Test
    void theLongestPauseIsFoundAlsoAcrossARestart() {
        says(1, Kind.ACCEPTED, "0", 1, "acquired");
        says(1, Kind.ACCEPTED, "0", 3, "acquired");
        says(2, Kind.ACCEPTED, "1", 8, "acquired");
        says(2, Kind.ACCEPTED, "1", 9, "acquired");
        assertThat(progress.longestPause("box-a", Kind.ACCEPTED)).isEqualTo(Duration.ofSeconds(5));

        progress.forgetPauses();
        says(2, Kind.ACCEPTED, "1", 11, "acquired");
        assertThat(progress.longestPause("box-a", Kind.ACCEPTED)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void whatAnInstanceDoesWithoutTheOthersDoesNotCount() {
        says(1, Kind.ACCEPTED, Leading.GROUP, 1, "leads");
        says(1, Kind.HEARD, Line.NO_SEAT, 1, "box-a/1:17");
        assertThat(progress.hasSaid("box-a", Kind.ACCEPTED, 0)).isFalse();
        assertThat(progress.hasSaid("box-a", Kind.HEARD, 0)).isFalse();

        says(1, Kind.HEARD, Line.NO_SEAT, 1, "box-b/2:17");
        assertThat(progress.hasSaid("box-a", Kind.HEARD, 0)).isTrue();
    }

    private void says(int run, Kind kind, String seat, int seconds, String words) {
        long at = Duration.ofSeconds(seconds).toNanos();
        progress.add(new Run("box-a", run), new Line(kind, seat, 0, at, at, at, words));
    }
}
