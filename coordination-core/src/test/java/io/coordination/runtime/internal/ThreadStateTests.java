package io.coordination.runtime.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.runtime.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class ThreadStateTests {

    private final ThreadState<List<String>> state = new ThreadState<>(ArrayList::new);

    @Test
    void eachThreadKeepsItsOwnObjectThroughAGarbageCollection() {
        List<Executor> executors = List.of(Workers.onDemand("test"), Workers.virtual("test-"));
        state.get().add("caller");

        for (Executor executor : executors) {
            CompletableFuture<List<String>> seen = CompletableFuture.supplyAsync(
                    () -> {
                        state.get().add("worker");
                        System.gc();
                        return state.get();
                    },
                    executor);
            assertThat(seen.join()).containsExactly("worker");
        }
        assertThat(state.get()).containsExactly("caller");
    }
}
