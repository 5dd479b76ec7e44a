package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LockCountersTests {

    private final LockCounters counters = new LockCounters(2, 2);

    @Test
    void admitsUpToTheWaitingLimit() {
        assertThat(counters.admit(() -> 1)).isNull();
        assertThat(counters.admit(() -> 1)).isNull();
        assertThat(counters.admit(() -> 1)).isSameAs(Refusal.FULL);
        assertThat(counters.admit(() -> 1)).as("a refusal does not use a slot").isSameAs(Refusal.FULL);
        counters.onWaitEnded();
        assertThat(counters.admit(() -> 1)).isNull();
    }

    @Test
    void refusesAtTheResourceLimit() {
        counters.onResourceAdded();
        assertThat(counters.admit(() -> 1)).isNull();
        counters.onResourceAdded();
        assertThat(counters.admit(() -> 1)).isSameAs(Refusal.FULL);
        counters.onResourceRemoved();
        assertThat(counters.admit(() -> 1)).isNull();
    }

    @Test
    void shutdownCompletesWithTheLastResource() {
        counters.onResourceAdded();
        counters.onResourceAdded();
        assertThat(counters.isShuttingDown()).isFalse();
        counters.shutDown();
        var idle = counters.whenIdle();
        assertThat(counters.isShuttingDown()).isTrue();
        assertThat(counters.admit(() -> 1)).isSameAs(Refusal.SHUT_DOWN);
        counters.onResourceRemoved();
        assertThat(idle).isNotDone();
        counters.onResourceRemoved();
        assertThat(idle).isCompleted();
    }

    @Test
    void whenIdleCompletesOnceLastResourceIsRemoved() {
        assertThat(counters.whenIdle()).isCompleted();
        counters.onResourceAdded();
        var first = counters.whenIdle();
        first.complete(null);
        var second = counters.whenIdle();
        assertThat(second).as("the future of another caller").isNotDone();
        counters.onResourceRemoved();
        counters.onResourceAdded();
        assertThat(second).isCompleted();
        assertThat(counters.whenIdle()).isNotDone();
    }
}
