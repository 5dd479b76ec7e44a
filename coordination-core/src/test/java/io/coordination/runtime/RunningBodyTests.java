package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RunningBodyTests {

    private final InterruptibleThread thread = new InterruptibleThread();
    private final RunningBody outer = new RunningBody(thread, null);
    private final RunningBody inner = new RunningBody(thread, outer);

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @Test
    void outerInterruptIsRestoredWhenInnerWorkEnds() {
        outer.interrupt();
        assertThat(Thread.interrupted()).as("consumed by the inner work").isTrue();
        inner.leave();
        assertThat(Thread.currentThread().isInterrupted()).isTrue();
    }

    @Test
    void innerInterruptIsClearedWhenInnerWorkEnds() {
        inner.interrupt();
        inner.leave();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void finishedWorkIsNotInterrupted() {
        inner.leave();
        inner.interrupt();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
