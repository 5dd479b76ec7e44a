package io.coordination.sample;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    public static void main(String[] args) throws InterruptedException {
        var options = new SimpleCommandLinePropertySource(args);
        String instanceName = options.getProperty("box");
        if (options.containsProperty("copy")) {
            startOnFirstFreePort(args);
        } else if (instanceName != null) {
            start(instanceName, List.of("one-instance"), args);
        } else {
            startAll(args);
        }
    }

    /** Starts an instance in this JVM, and returns when it accepts requests. */
    static ConfigurableApplicationContext start(String instanceName, List<String> profiles, String... args)
            throws InterruptedException {
        var application = new SpringApplication(BoxOffice.class);
        application.setMainApplicationClass(BoxOffice.class);
        application.setAdditionalProfiles(profiles.toArray(String[]::new));
        application.setDefaultProperties(Map.of("box", instanceName));
        return new InstanceThreadGroup(instanceName).call(() -> application.run(args));
    }

    private static void startOnFirstFreePort(String... args) throws InterruptedException {
        String instanceName = INSTANCE_NAMES.stream()
                .filter(candidate -> isPortFree(FIRST_PORT + INSTANCE_NAMES.indexOf(candidate)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("The ports 8080 to 8082 are in use. Stop one of the instances."));
        start(instanceName, List.of("one-instance", "copy"), args);
    }

    private static boolean isPortFree(int port) {
        try (var socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /**
     * Starts all instances in this JVM. If one fails to start, the others are closed, because their threads would keep
     * the JVM alive.
     */
    private static void startAll(String... args) throws InterruptedException {
        List<ConfigurableApplicationContext> started = new ArrayList<>();
        try {
            for (String instanceName : INSTANCE_NAMES) {
                started.add(start(instanceName, List.of(), args));
            }
        } catch (IllegalStateException e) {
            started.forEach(ConfigurableApplicationContext::close);
            throw e;
        }
    }
}
