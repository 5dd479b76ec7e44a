package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CensusTests {

    private final Census census = new Census(2, 2);

    @Test
    void asManyAreLetInAsTheLimitSaysAndAgainWhenOneIsSettled() {
        assertThat(census.admit()).isNull();
        assertThat(census.admit()).isNull();
        assertThat(census.admit()).isSameAs(Refusal.FULL);
        assertThat(census.admit()).as("a refusal does not use a slot").isSameAs(Refusal.FULL);
        census.settled();
        assertThat(census.admit()).isNull();
    }

    @Test
    void withTheMostResourcesInHandNobodyIsLetIn() {
        census.entryAdded();
        assertThat(census.admit()).isNull();
        census.entryAdded();
        assertThat(census.admit()).isSameAs(Refusal.FULL);
        census.entryRemoved();
        assertThat(census.admit()).isNull();
    }

    @Test
    void aShutdownEndsWithTheLastResource() {
        census.entryAdded();
        census.entryAdded();
        assertThat(census.isShuttingDown()).isFalse();
        census.shutDown();
        var end = census.whenIdle();
        assertThat(census.isShuttingDown()).isTrue();
        assertThat(census.admit()).isSameAs(Refusal.SHUT_DOWN);
        census.entryRemoved();
        assertThat(end).isNotDone();
        census.entryRemoved();
        assertThat(end).isCompleted();
    }

    @Test
    void whoeverWaitsUntilItIsIdleIsToldOfTheNextTime() {
        assertThat(census.whenIdle()).isCompleted();
        census.entryAdded();
        var first = census.whenIdle();
        first.complete(null);
        var second = census.whenIdle();
        assertThat(second).as("the future of another caller").isNotDone();
        census.entryRemoved();
        census.entryAdded();
        assertThat(second).isCompleted();
        assertThat(census.whenIdle()).isNotDone();
    }
}
