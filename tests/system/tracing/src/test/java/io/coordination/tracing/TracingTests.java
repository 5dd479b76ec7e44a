package io.coordination.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.ReceivedMessage;
import io.coordination.channel.Channel;
import io.coordination.channel.MemberState;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.test.crash.OperationCrashes;
import io.coordination.test.crash.WithOperationCrashes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.BaggageInScope;
import io.micrometer.tracing.Tracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Follows work over two instances with OpenTelemetry. */
@Timeout(120)
class TracingTests {

    private static final Map<String, Map<String, String>> MDC_BY_CALL = new ConcurrentHashMap<>();

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

    @EnableAutoConfiguration
    @EnableScheduling
    @WithOperationCrashes
    static class Shop {}

    record Order(String id) {}

    static class Sales {

        @Autowired
        CrossInstanceSynchronizer messages;

        @Transactional
        public void place(Order order) {
            messages.publish("orders", order);
            messages.publish("news", order);
        }

        @WithLock(name = "stock")
        public void reserve() {}

        @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
        public void charge(Order order) {}

        public void refund(Order order) {
            MDC_BY_CALL.put("refund", MDC.getCopyOfContextMap());
        }
    }

    static class Listeners {

        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        public void ship(Order order, ReceivedMessage<Order> message) {
            if (message.attempt() == 1) {
                throw new IllegalStateException("The carrier is offline.");
            }
            MDC_BY_CALL.put("ship", MDC.getCopyOfContextMap());
        }

        @CausalListener(topic = "news", name = "mails")
        public void mail(Order order) {
            MDC_BY_CALL.put("mail", MDC.getCopyOfContextMap());
        }
    }

    private ConfigurableApplicationContext start(String node, Class<?>... beans) {
        ConfigurableApplicationContext instance = new SpringApplicationBuilder(Shop.class)
                .sources(beans)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.application.name=shop",
                        "spring.datasource.url=" + database,
                        "coordination.store=jdbc",
                        "coordination.node-id=" + node,
                        "coordination.peers.address=127.0.0.1",
                        "coordination.operations.durable.lease=1s",
                        "management.opentelemetry.resource-attributes.node=" + node,
                        "management.opentelemetry.tracing.export.schedule-delay=50ms",
                        "management.tracing.sampling.probability=1",
                        "management.tracing.baggage.remote-fields=tenant",
                        "management.tracing.baggage.correlation.fields=tenant")
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(SpanExporter.class, this::sharedExporter))
                .run();
        instances.add(instance);
        return instance;
    }

    /** The spans must outlive the instance that has exported them. */
    private SpanExporter sharedExporter() {
        return new SpanExporter() {
            @Override
            public CompletableResultCode export(Collection<SpanData> spans) {
                return exporter.export(spans);
            }

            @Override
            public CompletableResultCode flush() {
                return exporter.flush();
            }

            @Override
            public CompletableResultCode shutdown() {
                return exporter.flush();
            }
        };
    }

    @AfterEach
    void stop() {
        instances.forEach(ConfigurableApplicationContext::close);
    }

    private List<SpanData> spans(String name) {
        return exporter.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }

    private static String tag(SpanData span, String key) {
        return span.getAttributes().get(AttributeKey.stringKey(key));
    }

    @SuppressWarnings("try") // the scope exists only to be closed
    private static void inRequest(ConfigurableApplicationContext instance, Runnable work) {
        Observation.createNotStarted("request", instance.getBean(ObservationRegistry.class))
                .observe(() -> {
                    try (BaggageInScope baggage =
                            instance.getBean(Tracer.class).createBaggageInScope("tenant", "north")) {
                        work.run();
                    }
                });
    }

    @Test
    void oneTraceFollowsAnOrderOverTwoInstancesAndACrash() {
        start("worker", Sales.class, Listeners.class);
        ConfigurableApplicationContext web = start("web", Sales.class);
        await().until(() ->
                web.getBean(Channel.class).members().stream().anyMatch(member -> member.state() == MemberState.UP));
        Sales sales = web.getBean(Sales.class);

        inRequest(web, () -> {
            sales.place(new Order("o1"));
            web.getBean(OperationCrashes.class).crashAfter("charge", () -> sales.charge(new Order("o1")));
        });
        web.close();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of("handle orders", "handle news", "rollback charge")
                                .mapToInt(name -> spans(name).size())
                                .sum()
                        == 4);
        String trace = spans("request").get(0).getTraceId();
        SpanData published = spans("publish orders").get(0);
        assertThat(published.getKind()).isEqualTo(SpanKind.PRODUCER);
        assertThat(spans("handle orders"))
                .allMatch(span -> span.getKind() == SpanKind.CONSUMER
                        && span.getParentSpanId().equals(published.getSpanId()))
                .map(span -> tag(span, "attempt") + " "
                        + (span.getStatus().getStatusCode() == StatusCode.ERROR ? "failed" : "handled"))
                .containsExactly("1 failed", "2 handled");
        assertThat(spans("handle orders")).allSatisfy(span -> {
            assertThat(tag(span, "topic")).isEqualTo("orders");
            assertThat(tag(span, "subscriber")).isNotBlank();
            assertThat(tag(span, "message.id")).isNotBlank();
        });
        assertThat(Stream.of("handle orders", "handle news", "rollback charge").flatMap(name -> spans(name).stream()))
                .allSatisfy(span -> {
                    assertThat(span.getTraceId()).isEqualTo(trace);
                    assertThat(span.getResource().getAttribute(AttributeKey.stringKey("node")))
                            .isEqualTo("worker");
                });
        assertThat(tag(spans("rollback charge").get(0), "operation.id")).isEqualTo("charge:o1");
        assertThat(MDC_BY_CALL)
                .containsOnlyKeys("ship", "mail", "refund")
                .allSatisfy((call, mdc) ->
                        assertThat(mdc).as(call).containsEntry("traceId", trace).containsEntry("tenant", "north"));
        assertThat(MDC_BY_CALL.get("refund")).containsValue("charge:o1");
    }

    @Test
    void onlyALockThatHasToWaitGetsASpan() throws InterruptedException {
        ConfigurableApplicationContext web = start("web", Sales.class);
        DistributedLockManager otherLocks = start("worker").getBean(DistributedLockManager.class);
        Runnable reserve = web.getBean(Sales.class)::reserve;
        Resource stock = Resource.of("stock", "");
        inRequest(web, reserve);

        CompletableFuture<?> waiting = otherLocks.call(stock, otherLocks.optionsFor(stock), lease -> {
            CompletableFuture<?> request = CompletableFuture.runAsync(() -> inRequest(web, reserve));
            await().until(() -> web.getBean(MeterRegistry.class)
                            .get("coordination.lock.contended")
                            .tag("name", "stock")
                            .counter()
                            .count()
                    > 0);
            return request;
        });
        waiting.join();

        await().until(() -> spans("request").size() == 2);
        String waitingRequest = spans("request").get(1).getSpanId();
        assertThat(spans("lock stock"))
                .filteredOn(span -> span.getParentSpanContext().isValid())
                .singleElement()
                .satisfies(span -> {
                    assertThat(span.getParentSpanId()).isEqualTo(waitingRequest);
                    assertThat(tag(span, "outcome")).isEqualTo("acquired");
                });
    }

    static class Reports {

        static final AtomicInteger RUNS = new AtomicInteger();

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "reports")
        public void send() {
            RUNS.incrementAndGet();
        }
    }

    @Test
    void onlyTheInstanceThatWinsATickExportsASpan() {
        start("a", Reports.class);
        start("b", Reports.class);
        int runsOfOneInstance = Reports.RUNS.get();

        await().until(() -> Reports.RUNS.get() >= runsOfOneInstance + 3);
        stop();

        assertThat(exporter.getFinishedSpanItems())
                .filteredOn(span -> span.getName().startsWith("task"))
                .hasSize(Reports.RUNS.get());
    }
}
