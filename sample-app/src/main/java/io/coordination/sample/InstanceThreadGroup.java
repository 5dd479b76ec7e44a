package io.coordination.sample;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The threads of one instance. When several instances share a JVM, the group shows which instance wrote a log line. */
final class InstanceThreadGroup extends ThreadGroup {

    InstanceThreadGroup(String instanceName) {
        super(instanceName);
    }

    /** The name of the current thread's instance, or a dash if it has none. */
    static String current() {
        return Thread.currentThread().getThreadGroup() instanceof InstanceThreadGroup group ? group.getName() : "-";
    }

    /** Starts the application on a new thread of this group. */
    CompletableFuture<ConfigurableApplicationContext> start(SpringApplication application, String... args) {
        return CompletableFuture.supplyAsync(
                        () -> application.run(args), task -> new Thread(this, task, getName()).start())
                .exceptionally(failure -> {
                    throw new CompletionException(
                            "The instance \"" + getName() + "\" did not start.", failure.getCause());
                });
    }
}
