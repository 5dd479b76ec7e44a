package io.coordination.benchmarks.startup;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The result of one application start, which the application's JVM prints and the measuring JVM parses.
 *
 * @param millis the time from the start of the JVM until the application was ready
 * @param cpuMillis the CPU time of all threads until then
 * @param threads the names of the threads
 */
record StartupResult(double millis, double cpuMillis, List<String> threads) {

    @SuppressWarnings("try") // The context is declared only so that it is closed
    static void run(Class<?> application) {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off", "logging.level.root=warn", "coordination.store=local")
                .run()) {
            long readyAt = System.currentTimeMillis();
            long startedAt = ManagementFactory.getRuntimeMXBean().getStartTime();
            String threads = Thread.getAllStackTraces().keySet().stream()
                    .map(Thread::getName)
                    .sorted()
                    .collect(Collectors.joining(","));
            System.out.println("ready-millis=" + (readyAt - startedAt));
            System.out.println("cpu-millis=" + processCpuMillis());
            System.out.println("threads=" + threads);
        }
    }

    static StartupResult parse(String output) {
        return new StartupResult(
                Double.parseDouble(findValue(output, "ready-millis=")),
                Double.parseDouble(findValue(output, "cpu-millis=")),
                List.of(findValue(output, "threads=").split(",", -1)));
    }

    private static String findValue(String output, String key) {
        return output.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No " + key + " in:\n" + output));
    }

    private static long processCpuMillis() {
        var osBean = ManagementFactory.getOperatingSystemMXBean();
        return osBean instanceof com.sun.management.OperatingSystemMXBean extendedOsBean
                ? TimeUnit.NANOSECONDS.toMillis(extendedOsBean.getProcessCpuTime())
                : 0;
    }
}
