package io.coordination.benchmarks.caches;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** An instance that commits a change when it reads a line, and then waits to be killed before its eviction. */
public final class DyingWriter {

    private DyingWriter() {}

    public static void main(String[] arguments) throws IOException {
        Prices prices = Shops.start(Shops.WithCaffeine.class, arguments).getBean(Prices.class);
        System.out.println("READY 1");
        if (System.in.read() >= 0) {
            prices.raise(0, () -> {
                System.out.println("COMMITTED 1");
                new CompletableFuture<>().join();
            });
        }
    }
}
