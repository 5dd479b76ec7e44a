package io.coordination.election;

class WarmUpTests {

    @Test
    void itGoesThroughAStepDownAndATakeover() {
        assertThat(WarmUp.run()).isTrue();
    }
}
