package io.coordination.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpTests {

    @Test
    void itGoesThroughAStepDownAndATakeover() {
        assertThat(WarmUp.run()).isTrue();
    }
}
