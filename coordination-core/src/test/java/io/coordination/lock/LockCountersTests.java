package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LockCountersTests {

    private final LockCounters counters = new LockCounters(2, 2);

    @Test
    void admitsUpToTheWaitingLimit() {
        assertThat(counters.admit()).isNull();
        assertThat(counters.admit()).isNull();
        assertThat(counters.admit()).isSameAs(Refusal.FULL);
        assertThat(counters.admit()).as("a refusal does not use a slot").isSameAs(Refusal.FULL);
        counters.waiterSettled();
        assertThat(counters.admit()).isNull();
    }

    @Test
    void refusesAtTheResourceLimit() {
        counters.entryAdded();
        assertThat(counters.admit()).isNull();
        counters.entryAdded();
        assertThat(counters.admit()).isSameAs(Refusal.FULL);
        counters.entryRemoved();
        assertThat(counters.admit()).isNull();
    }

    @Test
    void shutdownCompletesWithTheLastResource() {
        counters.entryAdded();
        counters.entryAdded();
        assertThat(counters.isShuttingDown()).isFalse();
        counters.shutDown();
        var idle = counters.whenIdle();
        assertThat(counters.isShuttingDown()).isTrue();
        assertThat(counters.admit()).isSameAs(Refusal.SHUT_DOWN);
        counters.entryRemoved();
        assertThat(idle).isNotDone();
        counters.entryRemoved();
        assertThat(idle).isCompleted();
    }

    @Test
    void whenIdleCompletesOnNextIdleState() {
        assertThat(counters.whenIdle()).isCompleted();
        counters.entryAdded();
        var first = counters.whenIdle();
        first.complete(null);
        var second = counters.whenIdle();
        assertThat(second).as("the future of another caller").isNotDone();
        counters.entryRemoved();
        counters.entryAdded();
        assertThat(second).isCompleted();
        assertThat(counters.whenIdle()).isNotDone();
    }
}
