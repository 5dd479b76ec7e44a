package io.coordination.sample;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SimpleCommandLinePropertySource;

/**
 * Starts the box office. By default, three instances run in this JVM, on the ports 8080 to 8082.
 *
 * <p>{@code --box=box-a} starts only that instance, and needs a database in another process. {@code --copy} starts one
 * instance on the first free port, which discovers the others through the database.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
public class BoxOffice {

    private static final int FIRST_PORT = 8080;
    private static final List<String> INSTANCE_NAMES = List.of("box-a", "box-b", "box-c");

    public static void main(String[] args) {
        var options = new SimpleCommandLinePropertySource(args);
        String instanceName = options.getProperty("box");
        ConfigurableApplicationContext instance;
        if (options.containsProperty("copy")) {
            instance = startOnFirstFreePort(args);
        } else if (instanceName != null) {
            instance = start(instanceName, List.of("one-instance"), args);
        } else {
            instance = startAll(args);
        }
        LoggerFactory.getLogger(BoxOffice.class)
                .info(
                        "The box office is open at http://localhost:{}",
                        instance.getEnvironment().getProperty("local.server.port"));
    }

    /** Starts an instance in this JVM, and returns when it accepts requests. */
    static ConfigurableApplicationContext start(String instanceName, List<String> profiles, String... args) {
        return new InstanceThreadGroup(instanceName)
                .start(application(instanceName, profiles), args)
                .join();
    }

    private static SpringApplication application(String instanceName, List<String> profiles) {
        var application = new SpringApplication(BoxOffice.class);
        application.setMainApplicationClass(BoxOffice.class);
        application.setAdditionalProfiles(profiles.toArray(String[]::new));
        application.setDefaultProperties(Map.of("box", instanceName));
        return application;
    }

    private static ConfigurableApplicationContext startOnFirstFreePort(String... args) {
        String instanceName = INSTANCE_NAMES.stream()
                .filter(candidate -> isPortFree(FIRST_PORT + INSTANCE_NAMES.indexOf(candidate)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("The ports 8080 to 8082 are in use. Stop one of the instances."));
        return start(instanceName, List.of("one-instance", "copy"), args);
    }

    private static boolean isPortFree(int port) {
        try (var socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /**
     * Starts all instances in this JVM, and returns the first. They create their beans one after the other, as they share
     * the logging system and fill one database. Then they link at the same time, so that none misses the other voters.
     */
    private static ConfigurableApplicationContext startAll(String... args) {
        List<CompletableFuture<ConfigurableApplicationContext>> instances = new ArrayList<>();
        var open = new CompletableFuture<Boolean>();
        try {
            for (String instanceName : INSTANCE_NAMES) {
                var barrier = new StartBarrier(new CompletableFuture<>(), open);
                SpringApplication application = application(instanceName, List.of());
                application.addInitializers(
                        context -> context.getBeanFactory().registerSingleton("startBarrier", barrier));
                var instance = new InstanceThreadGroup(instanceName).start(application, args);
                instances.add(instance);
                CompletableFuture.anyOf(barrier.reached(), instance).join();
            }
            open.complete(true);
            instances.forEach(CompletableFuture::join);
            return instances.get(0).join();
        } catch (CompletionException e) {
            // The threads of the other instances would keep the JVM alive
            open.complete(true);
            for (var instance : instances) {
                Object unused = instance.thenAccept(ConfigurableApplicationContext::close);
            }
            throw e;
        }
    }
}
