package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeTagsTests {

    private final NodeTags tags = new NodeTags();

    @Test
    void excessInstancesShareTagWithoutDisplacingOthers() {
        tags.update(pods(10, 42));

        assertThat(tags.update(pods(0, 42)))
                .hasSize(33)
                .containsAll(pods(10, 42))
                .contains("(other)");
        assertThat(tags.isTagOf("(other)", "pod-0")).isTrue();
        assertThat(tags.isTagOf("(other)", "pod-10")).isFalse();
    }

    @Test
    void departingInstanceFreesItsTag() {
        tags.update(pods(0, 33));

        assertThat(tags.update(pods(1, 33))).containsExactlyInAnyOrderElementsOf(pods(1, 33));
    }

    private static List<String> pods(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> "pod-" + number).toList();
    }
}
