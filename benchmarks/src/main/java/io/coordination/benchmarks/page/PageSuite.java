package io.coordination.benchmarks.page;

import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.spring.page.CoordinationPageEndpoint;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Measures the overview of the status page with 50 instances and 10,000 locks. */
public final class PageSuite {
    private static final int INSTANCES = 50;
    private static final int LOCKS = 10_000;
    private static final int VIEWS = 20;
    private static final double NANOS_BETWEEN_VIEWS = 5e9;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @EnableAutoConfiguration(excludeName = "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration")
    static class Application {}

    private PageSuite() {}

    public static ResultPage run() throws Exception {
        List<ConfigurableApplicationContext> instances = new ArrayList<>();
        String firstMember = "coordination.peers.members.web-0=" + Loopback.address(Loopback.freePort());
        List<Lease> leases = new ArrayList<>();
        try {
            for (int i = 0; i < INSTANCES; i++) {
                instances.add(new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .properties(
                                firstMember,
                                "logging.level.root=off",
                                "spring.main.banner-mode=off",
                                "management.endpoints.web.exposure.include=coordinationpage",
                                "coordination.store=local",
                                "coordination.peers.secret=a secret of the benchmark",
                                "coordination.node-id=web-" + i,
                                "coordination.peers.role=" + (i == 0 ? "voter" : "worker"))
                        .run());
            }
            for (int i = 0; i < LOCKS; i++) {
                leases.add(instances
                        .get(i % INSTANCES)
                        .getBean(DistributedLockManager.class)
                        .acquire(Resource.of("order", "" + i)));
            }
            TimeUnit.SECONDS.sleep(10);
            return measure(instances.get(0).getBean(CoordinationPageEndpoint.class));
        } finally {
            leases.forEach(Lease::close);
            Collections.reverse(instances);
            instances.forEach(ConfigurableApplicationContext::close);
        }
    }

    private static ResultPage measure(CoordinationPageEndpoint endpoint) throws InterruptedException {
        JsonMapper mapper = new JsonMapper();
        List<Double> seconds = new ArrayList<>();
        List<Double> cpuPercentages = new ArrayList<>();
        List<Double> responseCounts = new ArrayList<>();
        for (int i = 0; i < VIEWS; i++) {
            Map<Long, Long> before = cpuTimes();
            long callerCpuNanos = THREADS.getCurrentThreadCpuTime();
            long start = System.nanoTime();
            String view = mapper.writeValueAsString(endpoint.overview(null));
            seconds.add((System.nanoTime() - start) / 1e9);
            callerCpuNanos = THREADS.getCurrentThreadCpuTime() - callerCpuNanos;
            long busiestThreadsNanos = cpuTimes().entrySet().stream()
                    .map(entry -> entry.getValue() - before.getOrDefault(entry.getKey(), 0L))
                    .sorted(Comparator.reverseOrder())
                    .limit(3)
                    .mapToLong(Long::longValue)
                    .sum();
            cpuPercentages.add(100 * (callerCpuNanos + busiestThreadsNanos) / NANOS_BETWEEN_VIEWS);
            responseCounts.add((double) StringUtils.countOccurrencesOf(view, "\"answers\":true"));
            TimeUnit.MILLISECONDS.sleep(300);
        }
        ResultPage page = new ResultPage("The page about all instances");
        page.addParagraph(
                "50 applications in one JVM hold 200 locks each, and are linked to the one that is asked. 20 views, from the call of the endpoint to its JSON, without HTTP and browser. Processor time is that of the caller and of the three busiest threads of links and page: one instance has no more. The page asks every 5 s.");
        new GoalTable()
                .addUpperBound("seconds for the first view", 1, Spread.of(seconds.subList(0, 1)))
                .addUpperBound("seconds for later views", 1, Spread.of(seconds.subList(1, VIEWS)))
                .addLowerBound("instances that answered", INSTANCES, Spread.of(responseCounts))
                .addUpperBound("percent of a core at the busiest instance", 1, Spread.of(cpuPercentages))
                .addTo(page);
        return page;
    }

    private static Map<Long, Long> cpuTimes() {
        return Arrays.stream(THREADS.getThreadInfo(THREADS.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().matches("coordination-(link|page.*)"))
                .collect(Collectors.toMap(
                        thread -> thread.getThreadId(), thread -> THREADS.getThreadCpuTime(thread.getThreadId())));
    }
}
