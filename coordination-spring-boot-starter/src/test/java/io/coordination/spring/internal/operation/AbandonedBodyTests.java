package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationCancelledException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AbandonedBodyTests {

    static class Printer {
        @AtomicOperation(name = "print", id = "'ticket'", cancelGrace = "10ms", onAbandoned = OnAbandoned.RELEASE_SLOT)
        public String print(CompletableFuture<String> started, CompletableFuture<String> paper) {
            started.complete("started");
            // Ignores the interrupt
            return paper.join();
        }
    }

    @Test
    void attributeFreesTheSlotOfAnAbandonedBody() {
        OperationContexts.with(Printer.class)
                .withPropertyValues("spring.application.name=shop", OperationContexts.ONE_SLOT)
                .run(app -> {
                    AtomicOperationExecutor operations = app.getBean(AtomicOperationExecutor.class);
                    CompletableFuture<String> started = new CompletableFuture<>();
                    CompletableFuture<String> paper = new CompletableFuture<>();
                    CompletableFuture<String> call = OperationContexts.callOnOtherThread(
                            () -> app.getBean(Printer.class).print(started, paper));
                    started.join();
                    try {
                        operations.find("print:ticket").orElseThrow().cancel("the printer is stuck");

                        String result = operations.execute(Operation.of("sell", context -> "sold"));

                        assertThat(result).isEqualTo("sold");
                    } finally {
                        paper.complete("paper");
                    }
                    assertThat(call.handle((result, failure) -> failure).join())
                            .isInstanceOf(OperationCancelledException.class);
                });
    }
}
