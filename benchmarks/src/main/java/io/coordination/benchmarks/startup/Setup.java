package io.coordination.benchmarks.startup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A way to set up the application. Each has only the jars that its users would have. */
enum Setup {
    BARE("without locks", BareApplication.class, ""),
    SHEDLOCK("ShedLock", ShedLockApplication.class, "shedlock-(core|spring|provider-jdbc-template|sql-support)"),
    STARTER("this starter", LockedApplication.class, Setup.STARTER_JARS);

    private static final String STARTER_JARS = "coordination-(core|spring-boot-starter)|spring-messaging|tls-channel";

    /** The jars of spring-boot-starter-jdbc and the driver. */
    private static final String COMMON = "spring-boot(-(autoconfigure|jdbc|sql|transaction|persistence))?"
            + "|spring-(aop|beans|context|core|expression|jdbc|tx)|micrometer-(commons|observation)"
            + "|logback-(classic|core)|log4j-(api|to-slf4j)|jul-to-slf4j|slf4j-api|commons-logging"
            + "|jakarta.annotation-api|jspecify|snakeyaml|HikariCP|postgresql";

    final String label;
    private final Class<?> application;
    private final String jars;

    Setup(String label, Class<?> application, String jars) {
        this.label = label;
        this.application = application;
        this.jars = "(" + COMMON + "|" + jars + ")(-\\d.*)?\\.jar";
    }

    /** Starts the application in a new JVM. */
    Process start(List<String> database, String... further) throws IOException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !entry.endsWith(".jar") || new File(entry).getName().matches(jars))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classPath,
                application.getName()));
        Stream.of(
                        database.stream().filter(property -> property.startsWith("spring.datasource.")),
                        Stream.of(further),
                        Stream.of(
                                "spring.application.name=shop",
                                "spring.autoconfigure.exclude=",
                                "spring.main.banner-mode=off",
                                "logging.level.root=warn",
                                "coordination.jdbc.initialize-schema=always"))
                .flatMap(group -> group)
                .forEach(property -> command.add("--" + property));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
