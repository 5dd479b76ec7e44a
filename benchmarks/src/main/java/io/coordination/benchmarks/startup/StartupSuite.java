package io.coordination.benchmarks.startup;

import io.coordination.benchmarks.report.JvmLauncher;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Starts an application alternately with and without the starter, each time in a new JVM. */
public final class StartupSuite {

    private static final String OTHER_LIBRARIES =
            "lock4j|shedlock|modulith|db-scheduler|spring-integration|jmh|tomcat|curator|zookeeper|redisson|redis|lettuce"
                    + "|hazelcast|resilience4j|failsafe|netty|guava|spring-data|rxjava|kryo|cache-api"
                    + "|hibernate|spring-orm|jakarta.persistence|spring-boot-(jdbc|jpa|sql|transaction|persistence|data)";

    private StartupSuite() {}

    /** Measures the given number of pairs of starts. */
    public static ResultPage measure(int pairs) throws IOException, InterruptedException {
        List<StartupResult> withoutStarter = new ArrayList<>();
        List<StartupResult> withStarter = new ArrayList<>();
        start(BareApplication.class);
        start(LockedApplication.class);
        for (int i = 0; i < pairs; i++) {
            withoutStarter.add(start(BareApplication.class));
            withStarter.add(start(LockedApplication.class));
        }
        List<Double> wallTimeDifferences = new ArrayList<>();
        List<Double> cpuTimeDifferences = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            wallTimeDifferences.add(
                    withStarter.get(i).millis() - withoutStarter.get(i).millis());
            cpuTimeDifferences.add(
                    withStarter.get(i).cpuMillis() - withoutStarter.get(i).cpuMillis());
        }
        TreeSet<String> threads = new TreeSet<>();
        withStarter.forEach(result -> threads.addAll(result.threads()));
        withoutStarter.forEach(result -> threads.removeAll(result.threads()));
        ResultPage page = new ResultPage("Startup overhead of the starter");
        page.addParagraph("An application with Actuator, one bean and no web server."
                + " With the starter, two methods of the bean are locked."
                + " The time is measured from the start of the JVM until the application is ready, in " + pairs
                + " alternating pairs.");
        page.addTable(
                "Milliseconds",
                List.of("", "until ready", "CPU time"),
                List.of(
                        row("without the starter", withoutStarter),
                        row("with the starter", withStarter),
                        List.of(
                                "**difference within a pair**",
                                Spread.of(wallTimeDifferences).format(),
                                Spread.of(cpuTimeDifferences).format())));
        page.addParagraph("Threads that only the application with the starter has: "
                + (threads.isEmpty() ? "none" : threads) + ".");
        return page;
    }

    private static List<String> row(String label, List<StartupResult> results) {
        return List.of(
                label,
                Spread.of(results.stream().map(StartupResult::millis).toList()).format(),
                Spread.of(results.stream().map(StartupResult::cpuMillis).toList())
                        .format());
    }

    private static StartupResult start(Class<?> application) throws IOException, InterruptedException {
        return StartupResult.parse(
                JvmLauncher.run(classPath(application == LockedApplication.class), List.of(), application));
    }

    /**
     * Returns the class path of this JVM without the libraries used for comparison, and optionally without the starter.
     */
    private static String classPath(boolean includeStarter) {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.matches(".*(" + OTHER_LIBRARIES + ").*"))
                .filter(entry -> includeStarter || !entry.matches(".*coordination-(core|spring-boot-starter).*"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
