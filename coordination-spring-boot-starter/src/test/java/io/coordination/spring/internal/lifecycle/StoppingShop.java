package io.coordination.spring.internal.lifecycle;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.test.network.Wire;
import io.coordination.timer.Timers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * Uses all features, stops as for a checkpoint, restarts and closes. Prints what is left after the stop and after the
 * close. Its main thread stands for a request thread, which outlives the application.
 */
@Configuration(proxyBeanMethods = false)
@EnableStarter(with = {"Jackson", "TaskScheduling", "DataSource", "DataSourceTransactionManager", "Transaction"})
@EnableScheduling
@EnableCaching
@Import(StoppingShop.Till.class)
class StoppingShop {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final Set<String> effects = ConcurrentHashMap.newKeySet();

    @Bean
    CacheManager caches() {
        return new ConcurrentMapCacheManager();
    }

    @Bean
    MeterRegistry meters() {
        return new SimpleMeterRegistry();
    }

    @Bean
    @ConditionalOnProperty("redis")
    LettuceConnectionFactory redis(@Value("${redis}") int port) {
        return new LettuceConnectionFactory("localhost", port);
    }

    static class Till {
        private final CrossInstanceSynchronizer messages;
        private final Timers timers;

        Till(CrossInstanceSynchronizer messages, Timers timers) {
            this.messages = messages;
            this.timers = timers;
        }

        @WithLock(name = "order", key = "#order")
        @AtomicOperation(name = "sell", rollback = "refund", durable = true)
        @CacheEvict("prices")
        @Transactional
        public void sell(int order) {
            messages.publish("sales", "sale");
            timers.publishAfter("sales", "reminder", "reminder", Duration.ofMillis(1));
        }

        void refund(int order) {}

        @Cacheable("prices")
        public int price(int article) {
            return 100;
        }

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(String message) {
            effects.add(message);
        }

        @Scheduled(fixedRate = 200)
        @SchedulerLock(name = "report")
        public void report() {
            effects.add("job");
        }

        @Scheduled(cron = "0 0 0 1 1 *")
        @SchedulerLock(name = "closing")
        public void closeYear() {}

        @Scheduled(fixedDelay = 200)
        @LeaderOnly("poller")
        public void poll() {
            effects.add("leader");
        }
    }

    public static void main(String[] arguments) throws Exception {
        try {
            run(arguments[0], arguments);
        } catch (Exception failure) {
            failure.printStackTrace();
        }
        System.exit(0);
    }

    private static void run(String url, String[] arguments) throws Exception {
        int server = URI.create(url.substring("jdbc:".length())).getPort();
        AtomicInteger connections = new AtomicInteger();
        Wire wire = new Wire(0, () -> {
            connections.incrementAndGet();
            return server;
        });
        Set<String> openBefore = openFiles();
        ConfigurableApplicationContext app = new SpringApplicationBuilder(StoppingShop.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.datasource.url=" + url.replace(":" + server + "/", ":" + wire.port() + "/"),
                        "spring.datasource.hikari.minimum-idle=0",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.peers.address=127.0.0.1",
                        "coordination.caches.names=prices",
                        "coordination.messages.topics.sales.publish=durable")
                .run(arguments);
        useAllFeatures(app, 1);

        app.stop();
        app.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
        System.out.println("open while stopped: "
                + awaitEmpty(() -> openFiles().stream()
                        .filter(file -> !openBefore.contains(file))
                        .toList()));
        connections.set(0);
        // A worker ends once it has had no task for ten seconds
        System.out.println("busy while stopped: "
                + awaitEmpty(() -> threads("coordination-(outbox|recovery|backlog-meters)-\\d+")));
        System.out.println("connections while stopped: " + connections);

        app.start();
        useAllFeatures(app, 2);
        System.out.println("works after the restart");
        app.close();
        System.out.println("threads after the close: " + threads("coordination-.*|.*[dD]elayScheduler"));
        System.out.println("thread-locals after the close: " + threadLocalsOfTheStarter());
    }

    private static void useAllFeatures(ConfigurableApplicationContext app, int order) {
        effects.clear();
        await().atMost(TIMEOUT).until(() -> effects.containsAll(List.of("job", "leader")));
        app.getBean(Till.class).price(order);
        app.getBean(CacheManager.class).getCache("prices").get("unknown");
        app.getBean(Till.class).sell(order);
        await().atMost(TIMEOUT).until(() -> effects.containsAll(List.of("sale", "reminder")));
    }

    private static List<String> awaitEmpty(Callable<List<String>> leftovers) throws Exception {
        try {
            return await().atMost(TIMEOUT).until(leftovers, List::isEmpty);
        } catch (ConditionTimeoutException notEmpty) {
            return leftovers.call();
        }
    }

    private static List<String> threads(String pattern) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.matches(pattern))
                .toList();
    }

    /** Lists network sockets and temporary files. Finds nothing on a system other than Linux. */
    private static Set<String> openFiles() throws IOException {
        Set<String> open = new TreeSet<>();
        Path descriptors = Path.of("/proc/self/fd");
        if (Files.isDirectory(descriptors)) {
            String localSockets = Files.readString(Path.of("/proc/self/net/unix"));
            try (Stream<Path> files = Files.list(descriptors)) {
                files.map(StoppingShop::target)
                        .filter(name -> name.startsWith("socket:")
                                ? !localSockets.contains(" " + name.replaceAll("\\D", ""))
                                : name.startsWith(System.getProperty("java.io.tmpdir")))
                        .forEach(open::add);
            }
        }
        return open;
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Looks where a servlet container does when it undeploys an application. */
    private static List<String> threadLocalsOfTheStarter() throws ReflectiveOperationException {
        List<String> types = new ArrayList<>();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            Object map = read(Thread.class, "threadLocals", thread);
            for (Object entry : map == null ? new Object[0] : (Object[]) read(map.getClass(), "table", map)) {
                Object value = entry == null ? null : read(entry.getClass(), "value", entry);
                if (value != null && value.getClass().getName().startsWith("io.coordination.")) {
                    types.add(value.getClass().getName());
                }
            }
        }
        return types;
    }

    private static Object read(Class<?> type, String name, Object owner) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
