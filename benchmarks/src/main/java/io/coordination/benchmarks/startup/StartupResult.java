package io.coordination.benchmarks.startup;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The result of one start, which the application's JVM prints and the measuring JVM parses.
 *
 * @param millis the time from the start of the JVM until the application has run its first statement
 * @param cpuMillis the CPU time of all threads until then
 * @param classes the classes that were loaded until then
 * @param definitions the number of bean definitions
 */
record StartupResult(double millis, double cpuMillis, double classes, double definitions) {

    /** With this property, the application calls its method once and keeps running. */
    static final String STAY = "stay";

    private static final String PREFIX = "started ";

    static void run(Class<?> application, String[] arguments, Consumer<ApplicationContext> call)
            throws InterruptedException {
        try (ConfigurableApplicationContext context = SpringApplication.run(application, arguments)) {
            // Each application pays for the pool and the driver
            context.getBean(JdbcTemplate.class).execute("select 1");
            long millis = ManagementFactory.getRuntimeMXBean().getUptime();
            long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
            long cpuMillis = ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow()
                    .toMillis();
            call.accept(context);
            System.out.println(
                    PREFIX + millis + " " + cpuMillis + " " + classes + " " + context.getBeanDefinitionCount());
            if (context.getEnvironment().containsProperty(STAY)) {
                Thread.currentThread().join();
            }
        }
    }

    /** Reads the output of an application up to its result. */
    static StartupResult read(Process application) throws IOException {
        BufferedReader output = application.inputReader(StandardCharsets.UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(PREFIX)) {
                String[] fields = line.split(" ");
                return new StartupResult(
                        Double.parseDouble(fields[1]),
                        Double.parseDouble(fields[2]),
                        Double.parseDouble(fields[3]),
                        Double.parseDouble(fields[4]));
            }
            System.err.println(line);
        }
        throw new IllegalStateException("The application has ended before it started.");
    }
}
