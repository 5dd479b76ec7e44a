package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RingBufferTests {

    @Test
    void delayedWriterDoesNotReplaceANewerElement() {
        RingBuffer<String> buffer = new RingBuffer<>(2);
        long delayed = buffer.claim();
        buffer.add("second");
        buffer.add("third");

        buffer.store(delayed, "first");

        assertThat(buffer.newestFirst()).containsExactly("third", "second");
    }
}
