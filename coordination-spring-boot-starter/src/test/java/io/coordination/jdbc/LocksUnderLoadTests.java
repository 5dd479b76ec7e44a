package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.annotation.WithLock;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs two instances with default settings. They share a pool of ten connections. */
@Timeout(120)
@Tag("integration")
class LocksUnderLoadTests {

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(
            with = {
                "DataSourceTransactionManager",
                "Transaction",
                "Metrics",
                "CompositeMeterRegistry",
                "SimpleMetricsExport"
            })
    @Import(Carts.class)
    static class Shop {}

    static class Carts {

        @WithLock(name = "cart", key = "#id", waitAtMost = "0s")
        public int change(int id) {
            return id;
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL", "MARIADB", "MYSQL"},
            embeddedOnly = "POSTGRESQL")
    void locksAreGrantedWhileThePoolIsExhausted(String store) throws Exception {
        List<ConfigurableApplicationContext> contexts = Stream.of("a", "b")
                .map(node -> instances.start(store, List.of(Shop.class), "--coordination.node-id=" + node))
                .toList();
        for (int call = 0; call < 100; call++) {
            assertThat(contexts.get(call % 2).getBean(Carts.class).change(7)).isEqualTo(7);
        }

        TransactionTemplate transaction = contexts.get(0).getBean(TransactionTemplate.class);
        CountDownLatch poolExhausted = new CountDownLatch(10);
        ExecutorService executor = Executors.newFixedThreadPool(50);
        List<Future<Integer>> results = executor.invokeAll(IntStream.range(0, 50)
                .<Callable<Integer>>mapToObj(id -> () -> transaction.execute(status -> {
                    poolExhausted.countDown();
                    assertThatCode(poolExhausted::await).doesNotThrowAnyException();
                    return contexts.get(0).getBean(Carts.class).change(id);
                }))
                .toList());
        executor.shutdown();

        assertThat(results)
                .map(Future::get)
                .isEqualTo(IntStream.range(0, 50).boxed().toList());
        assertThat(contexts.get(0)
                        .getBean(MeterRegistry.class)
                        .get("coordination.store.requests")
                        .functionCounter()
                        .count())
                .isGreaterThanOrEqualTo(200);
    }
}
