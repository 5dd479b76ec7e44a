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
 * The box office: three instances in this JVM, at the ports 8080 to 8082. With {@code --box=box-a} it is that instance only, and
 * the database is a process of its own. With {@code --copy} it is the first instance whose port is free, and finds the others in the database.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
public class BoxOffice {

    private static final int FIRST_PORT = 8080;
    private static final List<String> ALL = List.of("box-a", "box-b", "box-c");

    public static void main(String[] args) throws InterruptedException {
        var options = new SimpleCommandLinePropertySource(args);
        String one = options.getProperty("box");
        if (options.containsProperty("copy")) {
            startCopy(args);
        } else if (one != null) {
            start(one, List.of("one-instance"), args);
        } else {
            startAll(args);
        }
    }

    /** Starts an instance in this JVM, and returns when it listens. */
    static ConfigurableApplicationContext start(String box, List<String> profiles, String... args)
            throws InterruptedException {
        var application = new SpringApplication(BoxOffice.class);
        application.setMainApplicationClass(BoxOffice.class);
        application.setAdditionalProfiles(profiles.toArray(String[]::new));
        application.setDefaultProperties(Map.of("box", box));
        return new InstanceThreads(box).call(() -> application.run(args));
    }

    private static void startCopy(String... args) throws InterruptedException {
        String box = ALL.stream()
                .filter(each -> isFree(FIRST_PORT + ALL.indexOf(each)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("The ports 8080 to 8082 are in use. Stop one of the copies."));
        start(box, List.of("one-instance", "copy"), args);
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /** All or none: the threads of those that have started would keep the JVM alive. */
    private static void startAll(String... args) throws InterruptedException {
        List<ConfigurableApplicationContext> started = new ArrayList<>();
        try {
            for (String box : ALL) {
                started.add(start(box, List.of(), args));
            }
        } catch (IllegalStateException e) {
            started.forEach(ConfigurableApplicationContext::close);
            throw e;
        }
    }
}
