package io.coordination.benchmarks.listeners;

import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the properties of the applications. All use the same thread count and pool size.
 *
 * @param threads the number of handler threads
 */
record Setup(Servers servers, int threads) {

    static final String APPLICATION = "shop";

    int publishers() {
        return 2 * threads;
    }

    /** Returns a pool size large enough that no implementation waits for a connection. */
    int poolSize() {
        return 4 * threads;
    }

    List<String> starterProperties(Store store, Duration delay, String database) throws IOException {
        List<String> properties = commonProperties(store, delay, database);
        properties.add("coordination.messages.topics." + DurableTopic.NAME + ".publish=durable");
        properties.add("coordination.messages.topics." + DurableTopic.NAME + ".concurrency=" + threads);
        return properties;
    }

    /** Returns the properties of an application whose database the starter does not use. */
    List<String> propertiesWithoutStore(Store store, Duration delay, String database) throws IOException {
        List<String> properties = commonProperties(store, delay, database);
        properties.removeIf(property -> property.startsWith("coordination."));
        properties.add("coordination.store=local");
        return properties;
    }

    List<String> modulithProperties(Store store, String database) throws IOException {
        List<String> properties = propertiesWithoutStore(store, Servers.DEFAULT_DELAY, database);
        properties.add(OptionalLibraries.MODULITH + "=true");
        properties.add("spring.modulith.events.completion-mode=delete");
        properties.add("spring.task.execution.pool.core-size=" + threads);
        return properties;
    }

    private List<String> commonProperties(Store store, Duration delay, String database) throws IOException {
        List<String> properties = new ArrayList<>(servers.properties(store, delay, database));
        properties.add("spring.application.name=" + APPLICATION);
        properties.add("spring.datasource.hikari.maximum-pool-size=" + poolSize());
        properties.add("benchmark.threads=" + threads);
        return properties;
    }
}
