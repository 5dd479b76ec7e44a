package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.lock.DistributedLockManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A Spring Boot application with the auto-configuration of the starter. */
public final class Instance {

    private static final AtomicInteger NEXT_NUMBER = new AtomicInteger();

    @EnableAutoConfiguration
    static class Application {}

    private final ConfigurableApplicationContext context;
    private final List<Runnable> closeActions = new ArrayList<>();

    /** @param properties the properties, each in the form {@code name=value} */
    public Instance(List<String> properties, Class<?>... beans) {
        context = new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.application.name=shop",
                        "spring.main.banner-mode=off",
                        "logging.level.root=error",
                        // An application that still holds leases would take 30 s to close
                        "spring.lifecycle.timeout-per-shutdown-phase=1s",
                        "coordination.node-id=node-" + NEXT_NUMBER.incrementAndGet(),
                        "coordination.peers.address=" + Loopback.host())
                // Arguments override application.properties, whereas default properties do not
                .run(properties.stream().map(property -> "--" + property).toArray(String[]::new));
    }

    DistributedLockManager locks() {
        return bean(DistributedLockManager.class);
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    public void addCloseAction(Runnable action) {
        closeActions.add(action);
    }

    public void close() {
        closeActions.forEach(Runnable::run);
        context.close();
    }
}
