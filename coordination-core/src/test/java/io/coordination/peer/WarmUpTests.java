package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpTests {

    @Test
    void itGetsItsLockAtOnce() {
        assertThat(WarmUp.run()).isTrue();
    }
}
