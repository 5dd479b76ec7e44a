package io.coordination.work.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.management.ThreadMXBean;
import io.coordination.causal.PublishOptions;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireFuzzer;
import java.lang.management.ManagementFactory;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadersTests {

    private static PublishOptions withHeaders(int count) {
        PublishOptions options = PublishOptions.defaults();
        for (int i = 0; i < count; i++) {
            options = options.withHeader("h" + i, "");
        }
        return options;
    }

    @Test
    void numberOfHeadersIsLimited() {
        assertThat(withHeaders(32).headers()).hasSize(32);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> withHeaders(33))
                .withMessageContaining("at most 32 headers");
    }

    @Test
    void sizeIsCountedInUtf8() {
        assertThat(Headers.of(Map.of("ab", "я".repeat(2_047))).bytes()).isEqualTo(4_096);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Headers.of(Map.of("abc", "я".repeat(2_047))))
                .withMessageContaining("4097 bytes");
    }

    @Test
    void ownHeadersTakeNoSpaceFromTheApplication() {
        Headers full = Headers.of(withHeaders(32).headers());

        Headers all = full.withOptional(Map.of("coordination-type", "x".repeat(4_000)));

        assertThat(Headers.fromBase64(all.toBase64())).isEqualTo(all);
        assertThat(all.withoutOwn()).isEqualTo(full);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a\nb", "ä", "Authorization", "cookie", "coordination-type"})
    void invalidOrReservedNameIsRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublishOptions.defaults().withHeader(name, "x"))
                .withMessageContaining("must")
                .withMessageNotContaining("\n");
    }

    @Test
    void valueThatUtf8WouldChangeIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Headers.of(Map.of("a", "\ud83c")))
                .withMessageContaining("surrogate");
    }

    @Test
    void valueStaysOneLineInALog() {
        assertThat(Headers.of(Map.of("tenant", "a\r\nERROR forged")).toString())
                .contains("forged")
                .doesNotContain("\r", "\n");
    }

    @Test
    void corruptedStoredHeadersAreReadOrRejected() {
        WireFuzzer fuzzer = new WireFuzzer(body -> {
            try {
                return decode(Headers.fromBase64(Base64.getEncoder().encodeToString(body.bytes())));
            } catch (IllegalArgumentException damaged) {
                throw new MalformedMessageException("damaged");
            }
        });

        fuzzer.fuzzWithMutations(List.of(
                decode(Headers.of(Map.of("tenant", "Süd 😀"))),
                decode(Headers.of(
                        Map.of("coordination-type", "Sold,Event", "traceparent", "00-" + "f".repeat(32), "x", "")))));
    }

    private static Body decode(Headers headers) {
        return Body.of(Base64.getDecoder().decode(headers.toBase64()));
    }

    @Test
    void hugeInputIsRefusedWithoutCopyingIt() {
        String huge = "A".repeat(4 << 20);
        Runnable refusals = () -> {
            assertThatIllegalArgumentException().isThrownBy(() -> Headers.fromBase64(huge));
            assertThatIllegalArgumentException().isThrownBy(() -> Headers.of(Map.of("a", huge)));
            assertThatIllegalArgumentException().isThrownBy(() -> Headers.of(Map.of(huge, "")));
        };
        refusals.run();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        refusals.run();

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(256 << 10);
    }
}
