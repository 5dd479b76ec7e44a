package io.coordination.runtime.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTests {

    @Test
    void delayDoublesUpToItsMaximum() {
        assertThat(IntStream.of(-1, 0, 1, 2, 3, 64, Integer.MAX_VALUE)
                        .mapToLong(doublings -> ExponentialBackoff.nanos(3, doublings, 13)))
                .containsExactly(3L, 3L, 6L, 12L, 13L, 13L, 13L);
    }
}
