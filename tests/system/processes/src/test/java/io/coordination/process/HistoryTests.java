package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Verifies that {@link History} detects violations. */
class HistoryTests {

    private static final String SEAT = "0";

    private final History history = new History();
    private final Run a = new Run("box-a", 1);
    private final Run b = new Run("box-b", 2);

    @Test
    void handoverIsValid() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordEvent(a, Kind.RELEASING, 1, 20, 1_000);
        recordRelease(a, 1, 20, 25);
        recordGrant(b, 2, 5, 22, 2_000);
        assertViolations();
    }

    @Test
    void grantBeforeTheReleaseIsDetected() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordEvent(a, Kind.RELEASING, 1, 20, 1_000);
        recordGrant(b, 2, 5, 15, 2_000);
        assertViolations("two holders");
    }

    @Test
    void grantBeforePausedHolderDeadlineIsDetected() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordGrant(b, 2, 5, 900, 2_000);
        recordEvent(b, Kind.RELEASING, 2, 950, 2_000);
        recordRelease(b, 2, 950, 960);
        assertViolations();

        history.record(a, new Line(Kind.LOST, SEAT, 1, 5_000, 5_000, 5_000, "EXPIRED"));

        assertViolations("two holders");
    }

    @Test
    void grantAfterPausedHolderDeadlineIsValid() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordGrant(b, 2, 5, 1_001, 2_000);
        history.record(a, new Line(Kind.LOST, SEAT, 1, 5_000, 5_000, 5_000, "EXPIRED"));
        recordEvent(a, Kind.RELEASING, 1, 5_001, 5_001);
        assertViolations();
    }

    @Test
    void grantBeforeTheHolderWasKilledIsDetected() {
        recordGrant(a, 1, 0, 10, 1_000);
        a.markEnded(500);
        recordGrant(b, 2, 5, 400, 2_000);
        assertViolations("two holders");
    }

    @Test
    void grantAfterTheHolderWasKilledIsValid() {
        recordGrant(a, 1, 0, 10, 1_000);
        a.markEnded(500);
        recordGrant(b, 2, 5, 600, 2_000);
        assertViolations();
    }

    @Test
    void decreasingTokenIsDetected() {
        recordGrant(a, 7, 0, 10, 1_000);
        recordEvent(a, Kind.RELEASING, 7, 20, 1_000);
        recordRelease(a, 7, 20, 25);
        assertViolations();

        recordGrant(b, 6, 30, 40, 2_000);

        assertViolations("not valid for a mutex with increasing tokens");
    }

    @Test
    void duplicateTokenIsDetected() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordGrant(b, 1, 2_000, 2_010, 3_000);
        assertViolations("duplicate token");
    }

    @Test
    void writeRejectedUnderAHeldLeaseIsDetected() {
        recordGrant(a, 1, 0, 10, 1_000);
        recordEvent(a, Kind.REJECTED, 1, 20, 1_000);
        assertViolations("refused by the guard");
    }

    @Test
    void duplicateSharedStateVersionIsDetected() {
        history.record(a, Line.of(Kind.CHANGED, "7"));
        history.record(b, Line.of(Kind.CHANGED, "8"));
        assertViolations();

        history.record(b, Line.of(Kind.CHANGED, "7"));

        assertViolations("wrote version 7");
    }

    @Test
    void finishedLeasesArePruned() {
        for (int token = 1; token <= 1_000; token++) {
            long at = token * 100L;
            recordGrant(a, token, at, at + 10, at + 1_000);
            recordEvent(a, Kind.RELEASING, token, at + 20, at + 1_000);
            recordRelease(a, token, at + 20, at + 25);
        }
        assertViolations();
        assertThat(history.size()).isEqualTo(1);
    }

    private void recordGrant(Run run, long token, long requestedAt, long at, long until) {
        history.record(run, new Line(Kind.GRANTED, SEAT, token, requestedAt, at, until, "acquired"));
    }

    private void recordEvent(Run run, Kind kind, long token, long at, long until) {
        history.record(run, new Line(kind, SEAT, token, at, at, until, "acquired"));
    }

    private void recordRelease(Run run, long token, long startedAt, long at) {
        history.record(run, new Line(Kind.RELEASED, SEAT, token, startedAt, at, at + 1, "acquired"));
    }

    private void assertViolations(String... fragments) {
        history.checkLeases(TimeUnit.DAYS.toNanos(1));
        assertThat(history.violations()).hasSize(fragments.length);
        for (String fragment : fragments) {
            assertThat(history.violations().toString()).contains(fragment);
        }
    }
}
