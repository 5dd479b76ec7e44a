package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationElectionAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.support.server.RealRedis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Tests a process that calls {@code System.exit} in the middle of its work. A shutdown that waited for that work would
 * take ten minutes.
 */
class ExitTests {

    private static final int EXIT_CODE = 3;
    private static final Resource EXPORT = Resource.named("export");

    enum ExitPoint {
        LOCKED_METHOD(true),
        OPERATION(true),
        LEADER_METHOD(true),
        LEADERSHIP_LISTENER(true),
        MESSAGE_LISTENER(true),
        MINIMUM_HOLD(false),
        WITHOUT_A_FRAME(false);

        final boolean releasesLock;

        ExitPoint(boolean releasesLock) {
            this.releasesLock = releasesLock;
        }
    }

    @ParameterizedTest
    @EnumSource
    void processExitsAndReleasesItsLockIfSafe(ExitPoint exitPoint, @TempDir Path folder) throws Exception {
        String prefix = "exit-" + UUID.randomUUID();
        Path log = folder.resolve("log");
        Process process = Jvm.start(
                BatchApplication.class,
                List.of(
                        "--exit-point=" + exitPoint,
                        "--port=" + RealRedis.connections().getPort(),
                        "--coordination.store=redis",
                        "--coordination.redis.prefix=" + prefix,
                        "--coordination.peers.enabled=false",
                        "--coordination.locks.lease=10m",
                        "--coordination.operations.timeout=10m",
                        "--coordination.operations.cancel-grace=10m",
                        "--coordination.operations.shutdown.timeout=10m",
                        "--coordination.election.groups.jobs.stop-within=10m",
                        "--spring.lifecycle.timeout-per-shutdown-phase=10m"),
                log);
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS))
                    .as(Files.readString(log))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(EXIT_CODE);
        try (RedisLeaseStore store = new RedisLeaseStore(RealRedis.connections(), prefix, 0)) {
            assertThat(store.free(List.of(EXPORT))).hasSize(exitPoint.releasesLock ? 1 : 0);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        RedisLocksAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        CoordinationOperationsAutoConfiguration.class,
        CoordinationMessagesAutoConfiguration.class,
        CoordinationElectionAutoConfiguration.class,
        AnnotatedMethodsAutoConfiguration.class,
        LifecycleAutoConfiguration.class
    })
    @Import(Export.class)
    static class BatchApplication {

        @Bean
        LettuceConnectionFactory redis(@Value("${port}") int port) {
            return new LettuceConnectionFactory("localhost", port);
        }

        public static void main(String[] arguments) throws InterruptedException {
            ConfigurableApplicationContext app = new SpringApplicationBuilder(BatchApplication.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
            Export export = app.getBean(Export.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            InstanceCoordinator coordinator = app.getBean(InstanceCoordinator.class);
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> coordinator.isLeader("jobs"));
            switch (app.getEnvironment().getRequiredProperty("exit-point", ExitPoint.class)) {
                case LOCKED_METHOD -> export.run();
                case OPERATION -> export.runAsOperation();
                case LEADER_METHOD -> export.runAsLeader();
                case LEADERSHIP_LISTENER ->
                    coordinator.watch(new LeadershipListener() {
                        @Override
                        public void elected(Leadership leadership) {
                            export.run();
                        }
                    });
                case MESSAGE_LISTENER ->
                    app.getBean(CrossInstanceSynchronizer.class).publish("exports", "now");
                case MINIMUM_HOLD ->
                    locks.run(
                            EXPORT,
                            LockOptions.defaults().withMinimumHold(Duration.ofMinutes(10)),
                            lease -> System.exit(EXIT_CODE));
                case WITHOUT_A_FRAME -> {
                    Lease unused = locks.acquire(EXPORT);
                    System.exit(EXIT_CODE);
                }
            }
        }
    }

    static class Export {

        @WithLock("export")
        public void run() {
            System.exit(EXIT_CODE);
        }

        @AtomicOperation
        @WithLock("export")
        public void runAsOperation() {
            System.exit(EXIT_CODE);
        }

        @LeaderOnly("jobs")
        @WithLock("export")
        public void runAsLeader() {
            System.exit(EXIT_CODE);
        }

        @CausalListener("exports")
        @WithLock("export")
        public void on(String message) {
            System.exit(EXIT_CODE);
        }
    }
}
