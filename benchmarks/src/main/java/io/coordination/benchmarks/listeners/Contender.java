package io.coordination.benchmarks.listeners;

import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The ways of delivering an order that are compared. */
enum Contender {
    STARTER("**`oncePerApplication`**"),
    MODULITH("Spring Modulith"),
    DB_SCHEDULER("db-scheduler"),
    DIRECT("direct calls");

    private final String label;

    Contender(String label) {
        this.label = label;
    }

    String labelOn(Store store) {
        return store.label() + ", " + label;
    }

    Shop start(Setup setup, Instances instances, Store store) throws IOException {
        Instance instance = instances.start(properties(setup, store, ""), beans().toArray(Class<?>[]::new));
        return new Shop(instance, instance, setup.publishers());
    }

    Shop startWithJpa(Setup setup, Instances instances, Store store) throws IOException {
        List<String> properties = properties(setup, store, "_jpa");
        properties.add(OptionalLibraries.JPA + "=true");
        Instance instance = instances.start(
                properties, Stream.concat(beans(), Stream.of(Entities.class)).toArray(Class<?>[]::new));
        return new Shop(instance, instance, setup.publishers(), instance.bean(Entities.class)::persistOrder);
    }

    Shop startWithOtherListeners(Setup setup, Instances instances, Store store) throws IOException {
        Instance instance = instances.start(
                properties(setup, store, "_many"),
                Stream.concat(beans(), Stream.of(OtherListeners.class)).toArray(Class<?>[]::new));
        return new Shop(instance, instance, setup.publishers());
    }

    private List<String> properties(Setup setup, Store store, String databaseSuffix) throws IOException {
        String database = name().toLowerCase(Locale.ROOT) + databaseSuffix;
        return switch (this) {
            case STARTER -> setup.starterProperties(store, Servers.DEFAULT_DELAY, database);
            case MODULITH -> setup.modulithProperties(store, database);
            case DB_SCHEDULER, DIRECT -> setup.propertiesWithoutStore(store, Servers.DEFAULT_DELAY, database);
        };
    }

    private Stream<Class<?>> beans() {
        return switch (this) {
            case STARTER -> Stream.of(Shipping.class, DurableTopic.class, DurableTopic.Listener.class);
            case MODULITH -> Stream.of(Shipping.class, ModulithEvents.class);
            case DB_SCHEDULER -> Stream.of(Shipping.class, ScheduledTasks.class);
            case DIRECT -> Stream.of(Shipping.class, DirectCalls.class);
        };
    }
}
