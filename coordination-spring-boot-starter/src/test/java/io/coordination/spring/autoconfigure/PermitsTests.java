package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.coordination.spring.permits.PermitLimits;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("integration")
class PermitsTests {

    private static final String EXPOSE_PAGE_ARGUMENT =
            "--management.endpoints.web.exposure.include=coordination,coordinationpage";

    @RegisterExtension
    final StoreBackedInstances cluster = new StoreBackedInstances();

    private final CompletableFuture<String> exportsDone = new CompletableFuture<>();

    @AfterEach
    void endAllExports() {
        exportsDone.complete("done");
    }

    @Test
    void twoInstancesShareAndReportThreePermits() {
        ApplicationContext left = cluster.start("POSTGRESQL", List.of(Application.class), EXPOSE_PAGE_ARGUMENT);
        ApplicationContext right = cluster.start("POSTGRESQL", List.of(WholeApplication.class), EXPOSE_PAGE_ARGUMENT);
        CompletableFuture<String> first = new CompletableFuture<>();
        export(left, first);
        export(left, exportsDone);
        export(right, exportsDone);
        CompletableFuture<String> fourth =
                right.getBean(Exports.class).exportReactively("acme").toFuture();

        StoreBackedInstances.eventually(() -> {
            assertThat(right.getBean(CoordinationEndpoint.class)
                            .report("exports", null)
                            .permits())
                    .containsExactly(new CoordinationReport.PermitsRow("exports", "acme", 3, 1, 1));
            assertThat(page(left).path("permits").toString())
                    .isEqualTo("[{\"name\":\"exports\",\"key\":\"acme\",\"permits\":3,\"held\":3,\"waiting\":1}]");
            assertThat(List.of("permits", "active", "waiting"))
                    .map(meter -> gauge(right, meter))
                    .containsExactly(3.0, 1.0, 1.0);
        });
        assertThat(fourth).isNotDone();
        first.complete("done");
        assertThat(fourth).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("acme");
    }

    @Test
    void permitLimitHoldsUnderLoadOnTwoInstances() throws Exception {
        assertLimitHolds(List.of(
                cluster.start("POSTGRESQL", List.of(LocksAndLinks.class)),
                cluster.start("POSTGRESQL", List.of(LocksAndLinks.class))));
    }

    @Test
    void permitLimitHoldsUnderLoadOnThreeVoters() throws Exception {
        try (Instances voters = new Instances(LocksAndLinks.class, WebApplicationType.NONE)) {
            voters.startAll();
            assertLimitHolds(Stream.of("box-a", "box-b", "box-c")
                    .<ApplicationContext>map(voters::instance)
                    .toList());
        }
    }

    /**
     * Asserts that there are never more than three holders. A caller releases its permit only after three callers hold
     * one, so all permits must be in use repeatedly.
     */
    private static void assertLimitHolds(List<ApplicationContext> instances) throws Exception {
        CyclicBarrier threeHolders = new CyclicBarrier(3);
        Set<Resource> heldPermits = ConcurrentHashMap.newKeySet();
        LockOptions options = LockOptions.defaults().withPermits(3).withWaitAtMost(Duration.ofMinutes(1));
        List<Callable<Integer>> calls = IntStream.range(0, 90)
                .mapToObj(i -> instances.get(i % instances.size()).getBean(DistributedLockManager.class))
                .<Callable<Integer>>map(locks -> () -> locks.call(Resource.named("crowd"), options, permit -> {
                    assertThat(heldPermits.add(permit.resource())).isTrue();
                    int holders = heldPermits.size();
                    threeHolders.await(1, TimeUnit.MINUTES);
                    heldPermits.remove(permit.resource());
                    return holders;
                }))
                .toList();
        ExecutorService executor = Executors.newFixedThreadPool(12);
        try {
            for (Future<Integer> holders : executor.invokeAll(calls)) {
                assertThat(holders.get()).isLessThanOrEqualTo(3);
            }
        } finally {
            executor.shutdownNow();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void permitMismatchIsReportedUntilOneInstanceLeaves(CapturedOutput output) {
        ApplicationContext left =
                cluster.start("H2", List.of(Application.class), EXPOSE_PAGE_ARGUMENT, "--coordination.node-id=left");
        ConfigurableApplicationContext right = cluster.start(
                "H2",
                List.of(Application.class),
                EXPOSE_PAGE_ARGUMENT,
                "--coordination.node-id=right",
                "--coordination.locks.names.exports.permits=5");

        StoreBackedInstances.eventually(() -> {
            assertThat(output)
                    .contains("permits of the lock \"exports\": this instance has 3, and right has 5")
                    .contains("this instance has 5, and left has 3");
            assertThat(page(left).path("problems").toString())
                    .contains("exports has 3 permits on left, but 5 on right");
        });
        right.close();
        StoreBackedInstances.eventually(() ->
                assertThat(left.getBean(PermitLimits.class).disagreements()).isEmpty());
    }

    @Test
    void programmaticPermitCountsAreComparedOnlyIfConstant() throws InterruptedException {
        ApplicationContext left = cluster.start("H2", List.of(Application.class), "--coordination.node-id=left");
        ApplicationContext right = cluster.start("H2", List.of(Application.class), "--coordination.node-id=right");
        PermitLimits limits = left.getBean(PermitLimits.class);

        runImport(left, 2);
        runImport(right, 4);
        StoreBackedInstances.eventually(() -> assertThat(limits.disagreements())
                .containsExactly(new PermitLimits.Disagreement("imports", 2, "right", 4)));

        runImport(right, 6);
        StoreBackedInstances.eventually(() -> assertThat(limits.disagreements()).isEmpty());
    }

    @Test
    void operationsShareAndReenterPermits() {
        Exports exports = cluster.start("H2", List.of(Application.class), "--coordination.operations.concurrency=4")
                .getBean(Exports.class);
        CyclicBarrier allHolding = new CyclicBarrier(3);

        List<CompletableFuture<Resource>> calls = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> exports.exportAtomically("acme", allHolding), task -> new Thread(task).start()))
                .limit(3)
                .toList();

        assertThat(calls).map(CompletableFuture::join).doesNotHaveDuplicates();
    }

    private static void export(ApplicationContext instance, CompletableFuture<String> work) {
        assertThat(instance.getBean(Exports.class).export("acme", work)).isNotDone();
    }

    private static void runImport(ApplicationContext instance, int permits) throws InterruptedException {
        instance.getBean(DistributedLockManager.class)
                .run(Resource.named("imports"), LockOptions.defaults().withPermits(permits), lease -> {});
    }

    private static JsonNode page(ApplicationContext instance) {
        return JsonMapper.shared()
                .valueToTree(instance.getBean(CoordinationPageEndpoint.class).overview(null));
    }

    private static double gauge(ApplicationContext instance, String meter) {
        return instance.getBean(MeterRegistry.class)
                .get("coordination.lock." + meter)
                .tag("name", "exports")
                .gauge()
                .value();
    }

    static class Exports {

        private final DistributedLockManager locks;

        Exports(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "exports", key = "#p0", permits = 3)
        public CompletableFuture<String> export(String tenant, CompletableFuture<String> work) {
            return work;
        }

        @WithLock(name = "exports", key = "#p0", permits = 3)
        public Mono<String> exportReactively(String tenant) {
            return Mono.just(tenant);
        }

        @AtomicOperation(name = "export", timeout = "60s")
        @WithLock(name = "exports", key = "#p0", permits = 3)
        public Resource exportAtomically(String tenant, CyclicBarrier allHolding) {
            Resource lock = Resource.of("exports", tenant);
            try {
                allHolding.await();
                return locks.call(lock, LockOptions.defaults().withPermits(3), Lease::resource);
            } catch (InterruptedException | BrokenBarrierException failed) {
                throw new IllegalStateException(failed);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter
    @Import(Exports.class)
    static class Application {}

    @EnableAutoConfiguration
    @Import(Exports.class)
    static class WholeApplication {}
}
