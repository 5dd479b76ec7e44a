package io.coordination.support.contract;

import io.coordination.runtime.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs calls on other threads, and therefore on other connections and outside the caller's transaction. */
final class OtherThreads {

    private static final Executor THREADS = Workers.onDemand("contract");

    private OtherThreads() {}

    static <T> T call(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, THREADS).join();
    }

    static void run(Runnable call) {
        CompletableFuture.runAsync(call, THREADS).join();
    }

    /** Runs two calls concurrently in each round, and returns all results. Each call receives the round. */
    static <T> List<T> race(int rounds, IntFunction<T> first, IntFunction<T> second) {
        List<T> results = new ArrayList<>();
        IntStream.range(0, rounds)
                .forEach(round -> results.addAll(callAtOnce(2, index -> (index == 0 ? first : second).apply(round))));
        return results;
    }

    /**
     * Runs calls concurrently, and returns their results in order. Like the product, it repeats a call that has failed,
     * because a wait for a row lock times out if the JVM pauses.
     */
    static <T> List<T> callAtOnce(int count, IntFunction<T> call) {
        Phaser start = new Phaser(count);
        List<CompletableFuture<T>> calls = IntStream.range(0, count)
                .mapToObj(index -> CompletableFuture.supplyAsync(start::arriveAndAwaitAdvance, THREADS)
                        .thenApplyAsync(phase -> call.apply(index), THREADS)
                        .exceptionallyAsync(failure -> call.apply(index), THREADS))
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
