package io.coordination.spring.autoconfigure;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.SpringProperties;

/**
 * An application that acquires a lock, runs an operation, uses a cache and sends itself a message. It references no optional library,
 * so it can run on reduced classpaths.
 */
@EnableAutoConfiguration
@EnableCaching
@Import({ConcurrentMapCacheManager.class, SmallApplication.Counter.class})
public class SmallApplication {

    static class Counter {
        private int loads;

        @Cacheable("counts")
        public int load() {
            return ++loads;
        }

        @CacheEvict("counts")
        public void evict() {}

        /** Returns 1, 1 and 2 if the cache works. */
        static List<Integer> use(Counter counter) {
            int first = counter.load();
            int cached = counter.load();
            counter.evict();
            return List.of(first, cached, counter.load());
        }
    }

    private volatile String received = "";

    @CausalListener("words")
    void onWord(String word) {
        received = word;
    }

    public static void main(String[] arguments) {
        start().close();
    }

    private static ConfigurableApplicationContext start() {
        SpringApplication application = new SpringApplication(SmallApplication.class);
        application.setMainApplicationClass(SmallApplication.class);
        return application.run(
                "--spring.main.web-application-type=none",
                "--spring.main.banner-mode=off",
                "--coordination.store=local",
                "--coordination.caches.names=counts",
                "--spring.datasource.generate-unique-name=true",
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoints.jmx.exposure.include=*",
                "--spring.jmx.enabled=true");
    }

    /** Generates code into the folders sources, resources and classes, as {@code spring-boot:process-aot} does. */
    public static void processAheadOfTime(String folder) throws Exception {
        SpringApplicationAotProcessor.main(new String[] {
            SmallApplication.class.getName(),
            folder + "/sources",
            folder + "/resources",
            folder + "/classes",
            "com.example",
            "small"
        });
    }

    /** Like {@link #beans}, but starts from the generated code. */
    public static List<String> generatedBeans() throws InterruptedException {
        SpringProperties.setFlag("spring.aot.enabled");
        return beans();
    }

    /** Starts the application, exercises it, stops it, and returns the names of the starter's beans. */
    public static List<String> beans() throws InterruptedException {
        try (ConfigurableApplicationContext context = start()) {
            context.getBean(DistributedLockManager.class)
                    .acquire(Resource.named("report"))
                    .close();
            context.getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("report", operation -> "done"))
                    .settled()
                    .join();
            context.getBean(CrossInstanceSynchronizer.class)
                    .publish("words", "hello", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                    .toCompletableFuture()
                    .join();
            if (!context.getBean(SmallApplication.class).received.equals("hello")) {
                throw new IllegalStateException("The message was not handled.");
            }
            if (!Counter.use(context.getBean(Counter.class)).equals(List.of(1, 1, 2))) {
                throw new IllegalStateException("The cache does not work.");
            }
            return List.of(context.getBeanDefinitionNames()).stream()
                    .filter(name -> name.startsWith("coordination"))
                    .toList();
        }
    }
}
