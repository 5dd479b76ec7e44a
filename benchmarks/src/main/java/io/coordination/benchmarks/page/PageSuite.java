package io.coordination.benchmarks.page;

import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;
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

/** Measures the page's overview with 50 instances and 10,000 locks. */
public final class PageSuite {
    private static final int INSTANCES = 50;
    private static final int LOCKS = 10_000;
    private static final int VIEWS = 20;
    private static final double NANOS_BETWEEN_VIEWS = 5e9;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @EnableAutoConfiguration(excludeName = "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration")
    static class Application {}

    private PageSuite() {}

    public static Page run() throws Exception {
        List<ConfigurableApplicationContext> all = new ArrayList<>();
        String first = "coordination.peers.members.web-0=" + Loopback.address(Loopback.freePort());
        List<Lease> leases = new ArrayList<>();
        try {
            for (int i = 0; i < INSTANCES; i++) {
                all.add(new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .properties(
                                first,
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
                leases.add(all.get(i % INSTANCES)
                        .getBean(DistributedLockManager.class)
                        .acquire(Resource.of("order", "" + i)));
            }
            TimeUnit.SECONDS.sleep(10);
            return measure(all.get(0).getBean(CoordinationPageEndpoint.class));
        } finally {
            leases.forEach(Lease::close);
            Collections.reverse(all);
            all.forEach(ConfigurableApplicationContext::close);
        }
    }

    private static Page measure(CoordinationPageEndpoint endpoint) throws InterruptedException {
        JsonMapper json = new JsonMapper();
        List<Double> seconds = new ArrayList<>();
        List<Double> shares = new ArrayList<>();
        List<Double> answers = new ArrayList<>();
        for (int i = 0; i < VIEWS; i++) {
            Map<Long, Long> before = processorTimes();
            long own = THREADS.getCurrentThreadCpuTime();
            long start = System.nanoTime();
            String view = json.writeValueAsString(endpoint.overview(null));
            seconds.add((System.nanoTime() - start) / 1e9);
            own = THREADS.getCurrentThreadCpuTime() - own;
            long busiest = processorTimes().entrySet().stream()
                    .map(each -> each.getValue() - before.getOrDefault(each.getKey(), 0L))
                    .sorted(Comparator.reverseOrder())
                    .limit(3)
                    .mapToLong(Long::longValue)
                    .sum();
            shares.add(100 * (own + busiest) / NANOS_BETWEEN_VIEWS);
            answers.add((double) StringUtils.countOccurrencesOf(view, "\"answers\":true"));
            TimeUnit.MILLISECONDS.sleep(300);
        }
        Page page = new Page("The page about all instances");
        page.paragraph(
                "50 applications in one JVM hold 200 locks each, and are linked to the one that is asked. 20 views, from the call of the endpoint to its JSON, without HTTP and browser. Processor time is that of the caller and of the three busiest threads of links and page: one instance has no more. The page asks every 5 s.");
        new Goals()
                .atMost("seconds for the first view", 1, Spread.of(seconds.subList(0, 1)))
                .atMost("seconds for later views", 1, Spread.of(seconds.subList(1, VIEWS)))
                .atLeast("instances that answered", INSTANCES, Spread.of(answers))
                .atMost("percent of a core at the busiest instance", 1, Spread.of(shares))
                .addTo(page);
        return page;
    }

    private static Map<Long, Long> processorTimes() {
        return Arrays.stream(THREADS.getThreadInfo(THREADS.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().matches("coordination-(link|page.*)"))
                .collect(Collectors.toMap(
                        thread -> thread.getThreadId(), thread -> THREADS.getThreadCpuTime(thread.getThreadId())));
    }
}
