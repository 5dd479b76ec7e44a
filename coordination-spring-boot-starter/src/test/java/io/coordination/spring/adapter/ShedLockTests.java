package io.coordination.spring.adapter;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.spring.autoconfigure.LocksAndLinks;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("integration")
class ShedLockTests {
    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final CoordinationLockProvider provider = new CoordinationLockProvider(locks);

    /** An application written for ShedLock. */
    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration(JdbcTemplateAutoConfiguration.class)
    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class Invoices {
        @SchedulerLock(name = "invoices")
        public void send(Runnable work) {
            LockAssert.assertLocked();
            LockExtender.extendActiveLock(Duration.ofMinutes(2), Duration.ZERO);
            work.run();
        }
    }

    static class BeforeMigration {
        @Bean
        LockProvider lockProvider(JdbcTemplate jdbc) {
            jdbc.execute(
                    "create table if not exists shedlock (name varchar(64) primary key, lock_until timestamp, locked_at timestamp, locked_by varchar(255))");
            return new JdbcTemplateLockProvider(jdbc);
        }
    }

    static class AfterMigration {
        @Bean
        LockProvider lockProvider(DistributedLockManager locks) {
            return new CoordinationLockProvider(locks);
        }
    }

    private Invoices start(String store, Class<?> configuration, String... arguments) {
        return instances
                .start(store, List.of(Invoices.class, configuration), arguments)
                .getBean(Invoices.class);
    }

    private static void assertMutuallyExclusive(Invoices first, Invoices second) {
        for (List<Invoices> pair : List.of(List.of(first, second), List.of(second, first))) {
            List<String> executedJobs = new ArrayList<>();
            eventually(() -> {
                pair.get(0).send(() -> {
                    executedJobs.add("first");
                    CompletableFuture.runAsync(() -> pair.get(1).send(() -> executedJobs.add("second")))
                            .join();
                });
                assertThat(executedJobs).isNotEmpty();
            });
            assertThat(executedJobs).containsExactly("first");
        }
    }

    @Test
    void jobRunsOnOneInstanceAtATime() {
        assertMutuallyExclusive(start("REDIS", AfterMigration.class), start("REDIS", AfterMigration.class));
    }

    @Test
    void sideBySideModeExcludesOldAndNewLockHolders() {
        Invoices sideBySide = start("POSTGRESQL", BeforeMigration.class, "--coordination.side-by-side=true");
        assertMutuallyExclusive(start("POSTGRESQL", BeforeMigration.class), sideBySide);
        assertMutuallyExclusive(sideBySide, start("POSTGRESQL", AfterMigration.class));
    }

    @Test
    void nestedProviderBeansAcquireOnlyOneLease() {
        SideBySide postProcessor = new SideBySide(() -> locks);
        LockProvider inner = configuration -> Optional.of(() -> {});
        LockProvider wrapped = (LockProvider) postProcessor.postProcessAfterInitialization(inner, "inner");
        LockProvider outer = configuration -> wrapped.lock(configuration);
        assertThat(((LockProvider) postProcessor.postProcessAfterInitialization(outer, "outer"))
                        .lock(lockConfiguration(0, 1)))
                .isPresent();
        assertThat(provider.lock(lockConfiguration(0, 1))).isEmpty();
    }

    private static LockConfiguration lockConfiguration(int atLeast, int atMost) {
        return new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(atMost), Duration.ofMinutes(atLeast));
    }

    private void assertFreeAfter(int minutes) {
        time.advance(Duration.ofMinutes(minutes).minusSeconds(1));
        assertThat(provider.lock(lockConfiguration(0, 1))).isEmpty();
        time.advance(Duration.ofSeconds(2));
        assertThat(provider.lock(lockConfiguration(0, 1))).isPresent();
    }

    @Test
    void lockIsKeptUntilLockAtLeastFor() {
        provider.lock(lockConfiguration(5, 60)).orElseThrow().unlock();
        assertFreeAfter(5);
    }

    @Test
    void lockExpiresAtLockAtMostForAndCannotBeExtended() {
        SimpleLock expired = provider.lock(lockConfiguration(0, 60)).orElseThrow();
        FencingToken token = provider.lease("job").orElseThrow().token();
        assertFreeAfter(60);
        assertThat(expired.extend(Duration.ofHours(1), Duration.ZERO)).isEmpty();
        assertThat(provider.lease("job").orElseThrow().token()).isGreaterThan(token);
    }

    @Test
    void expiredLockCannotBeExtendedWhenTheTimerIsLate() {
        LockProvider providerWithStoppedTimer = new CoordinationLockProvider(new LockManagerBuilder()
                .timeSource(time)
                .scheduler(new VirtualTime())
                .build());
        SimpleLock expired = providerWithStoppedTimer
                .lock(new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(2), Duration.ZERO))
                .orElseThrow();
        time.advance(Duration.ofSeconds(3));

        assertThat(expired.extend(Duration.ofHours(1), Duration.ZERO)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void extensionIsMeasuredFromNow(int minutes) {
        SimpleLock lock = provider.lock(lockConfiguration(0, 10)).orElseThrow();
        time.advance(Duration.ofMinutes(4));
        assertThat(lock.extend(Duration.ofMinutes(minutes), Duration.ZERO)).isPresent();
        assertFreeAfter(minutes);
    }

    @Test
    void extensionReplacesTheMinimumHold() {
        provider.lock(lockConfiguration(9, 10))
                .orElseThrow()
                .extend(Duration.ofMinutes(10), Duration.ofMinutes(2))
                .orElseThrow()
                .unlock();
        assertFreeAfter(2);
    }
}
