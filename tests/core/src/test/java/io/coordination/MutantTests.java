package io.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutantTests {

    private static final ProcessId PROCESS = new ProcessId("a", 1);
    private static final Mutant NEXT_INCARNATION = Mutant.of(ProcessId.class, "+ incarnation;", "+ (incarnation + 1);");

    @Test
    void replacesTheOriginalCodeOnlyWhileRunning() {
        assertThat(NEXT_INCARNATION.run(PROCESS::toString)).isEqualTo("a/2");
        assertThat(PROCESS).hasToString("a/1");
    }

    @Test
    void restoresTheOriginalCodeAfterAFailure() {
        assertThatThrownBy(() -> NEXT_INCARNATION.run(() -> ProcessId.parse("")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(PROCESS).hasToString("a/1");
    }

    @ParameterizedTest
    @CsvSource({"no such code,in 0 places", "nodeId,must occur exactly once", "+ incarnation;,does not compile"})
    void rejectsAnInvalidEdit(String code, String message) {
        assertThatThrownBy(() -> Mutant.of(ProcessId.class, code, "?").run(PROCESS::toString))
                .hasMessageContaining(message);
    }
}
