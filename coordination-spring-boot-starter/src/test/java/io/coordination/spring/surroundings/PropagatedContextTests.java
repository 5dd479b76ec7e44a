package io.coordination.spring.surroundings;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshotFactory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PropagatedContextTests {

    private static final ThreadLocal<String> USER = new ThreadLocal<>();

    private final PropagatedContext context = new PropagatedContext(ContextSnapshotFactory.builder()
            .contextRegistry(new ContextRegistry().registerThreadLocalAccessor("user", USER))
            .clearMissing(true)
            .build());

    @Test
    void submitterContextIsPropagatedAndThenRestored() {
        USER.set("ada");
        Surrounding surrounding = capture();
        USER.remove();

        CompletableFuture.runAsync(() -> {
                    USER.set("bob");
                    try (Scope scope = surrounding.enter()) {
                        assertThat(scope).isNotNull();
                        assertThat(USER.get()).isEqualTo("ada");
                    }
                    assertThat(USER.get()).isEqualTo("bob");
                    USER.remove();
                })
                .join();
    }

    @Test
    void valuesNotSetBySubmitterAreCleared() {
        Surrounding surrounding = capture();
        USER.set("bob");

        try (Scope scope = surrounding.enter()) {
            assertThat(scope).isNotNull();
            assertThat(USER.get()).isNull();
        }

        assertThat(USER.get()).isEqualTo("bob");
        USER.remove();
    }

    private Surrounding capture() {
        return context.of("1", Operation.of("ship", operationContext -> "done"));
    }
}
