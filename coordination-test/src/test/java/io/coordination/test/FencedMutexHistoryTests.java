package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.FencingToken;
import org.junit.jupiter.api.Test;

class FencedMutexHistoryTests {

    private final FencedMutexHistory history = new FencedMutexHistory();

    @Test
    void sequentialHoldsAreValid() {
        recordHold(1, 0, 10, 20, 21);
        recordHold(2, 5, 22, 30, 31);
        assertThat(history.objection()).isNull();
    }

    @Test
    void overlappingCallsAreValidInTokenOrder() {
        recordHold(1, 0, 10, 20, 25);
        recordHold(2, 5, 22, 30, 31);
        assertThat(history.objection()).isNull();
    }

    @Test
    void grantBeforePreviousReleaseIsInvalid() {
        recordHold(1, 0, 10, 20, 25);
        recordHold(2, 5, 19, 30, 31);
        assertThat(history.objection()).contains("grant of token 2 ended at 19");
    }

    @Test
    void decreasingTokenIsInvalid() {
        recordHold(2, 0, 10, 11, 12);
        recordHold(1, 20, 30, 31, 32);
        assertThat(history.objection()).contains("grant of token 2 ended at 10");
    }

    @Test
    void lostLeaseMayHaveEndedAtAnyTime() {
        history.granted(new FencingToken(1), 0, 10);
        recordHold(2, 5, 11, 30, 31);
        assertThat(history.objection()).isNull();
        assertThat(history.size()).isEqualTo(2);
    }

    @Test
    void impossibleEventsAreRejected() {
        history.granted(new FencingToken(1), 0, 10);
        assertThatThrownBy(() -> history.granted(new FencingToken(1), 20, 30)).hasMessageContaining("granted twice");
        assertThatThrownBy(() -> history.released(new FencingToken(2), 0, 1)).hasMessageContaining("never granted");
    }

    private void recordHold(long token, long requestedAt, long grantedAt, long releaseBegan, long releaseEnded) {
        history.granted(new FencingToken(token), requestedAt, grantedAt);
        history.released(new FencingToken(token), releaseBegan, releaseEnded);
    }
}
