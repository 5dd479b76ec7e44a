package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class WorkersTests {

    @Test
    void threadsInheritNoThreadLocal() {
        ThreadLocal<String> tenant = new InheritableThreadLocal<>();
        tenant.set("red");
        List<Executor> executors = new ArrayList<>(List.of(
                Workers.onDemand("test"),
                Workers.atMost(1, 1, "test"),
                task -> Workers.newThread("test", task).start()));
        executors.add(Workers.virtual("test-"));

        try {
            assertThat(executors)
                    .extracting(executor ->
                            CompletableFuture.supplyAsync(tenant::get, executor).join())
                    .containsOnlyNulls();
        } finally {
            tenant.remove();
        }
    }
}
