package io.coordination.spring.surroundings;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings.Scope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

class LogKeysTests {

    private final LogKeys keys = new LogKeys();

    @AfterEach
    void clear() {
        MDC.clear();
    }

    @Test
    void mdcContainsOperationIdAndName() {
        try (Scope scope = enter("1", "ship")) {
            assertThat(scope).isNotNull();
            assertThat(MDC.get("operation.id")).isEqualTo("1");
            assertThat(MDC.get("operation.name")).isEqualTo("ship");
        }

        assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
    }

    @Test
    void outerKeysAreRestoredAfterNestedOperation() {
        MDC.put("user", "ada");
        try (Scope outer = enter("1", "ship")) {
            enter("2", "pack").close();

            assertThat(outer).isNotNull();
            assertThat(MDC.get("operation.id")).isEqualTo("1");
            assertThat(MDC.get("operation.name")).isEqualTo("ship");
        }

        assertThat(MDC.getCopyOfContextMap()).containsOnlyKeys("user");
    }

    private Scope enter(String id, String name) {
        return keys.of(id, Operation.of(name, context -> "done")).enter();
    }
}
