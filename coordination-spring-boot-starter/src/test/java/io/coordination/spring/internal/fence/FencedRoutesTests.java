package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.internal.LeaderCalls;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.LeaseLockRegistry;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import jakarta.servlet.ServletRequestEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockServletContext;
import org.springframework.transaction.annotation.Transactional;

/** Each way to a lock follows the configuration. A later holder is simulated by raising the stored tokens. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class FencedRoutesTests {

    private static Shop shop;

    @Transactional
    static class Work {

        @LeaderOnly("configured")
        public void asLeader(Runnable work) {
            work.run();
        }

        @LeaderOnly(group = "configured", fenced = false)
        public void asUnfencedLeader(Runnable work) {
            work.run();
        }

        @LeaderOnly(group = "fenced", fenced = true)
        public void asFencedLeader(Runnable work) {
            work.run();
        }

        @WithLock(name = "declared", fenced = false)
        public void unfenced(Runnable work) {
            work.run();
        }
    }

    private static Shop startLeader(String... properties) {
        Shop started = Shop.start(Server.H2.createDatabase(), Access.JDBC, List.of(Work.class), properties);
        Shop.await(() -> Stream.of("configured", "fenced").allMatch(started.bean(InstanceCoordinator.class)::isLeader));
        return started;
    }

    @BeforeAll
    static void start() {
        shop = startLeader();
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    private static boolean isFenced(Shop shop, Consumer<Runnable> route) {
        long id = shop.createAccount();
        try {
            route.accept(() -> shop.inTransaction(() ->
                    shop.deposit(id, () -> shop.outside.update("update coordination_fence set token = token + 1"))));
            assertThat(shop.committedBalance(id)).isOne();
            return false;
        } catch (StaleTokenException refusal) {
            assertThat(shop.committedBalance(id)).isZero();
            return true;
        } finally {
            shop.outside.update("update coordination_fence set token = token - 1");
        }
    }

    @Test
    void leaderIsFencedUnlessItsAnnotationSaysOtherwise() {
        assertThat(isFenced(shop, shop.bean(Work.class)::asLeader)).isTrue();
        assertThat(isFenced(shop, shop.bean(Work.class)::asUnfencedLeader)).isFalse();
        assertThat(isFenced(
                        shop,
                        work -> shop.inTransaction(() -> shop.bean(Work.class).asUnfencedLeader(work))))
                .isFalse();
    }

    @Test
    void bodyOfAnAsynchronousCallIsFenced() {
        CompletableFuture<Boolean> result = shop.bean(DistributedLockManager.class)
                .callAsync(
                        Resource.named("async"),
                        LockOptions.defaults().withFenced(true),
                        lease -> CompletableFuture.completedFuture(isFenced(shop, Runnable::run)));

        assertThat(result.join()).isTrue();
    }

    @Test
    void tokenIsRaisedBeforeAnAsynchronousBody() {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        Function<Lease, CompletableFuture<Boolean>> isRaised =
                lease -> CompletableFuture.completedFuture(lease.byResource().values().stream()
                        .allMatch(each -> shop.hasRow(
                                "coordination_fence where lock_name = ? and token = ?",
                                each.resource().name(),
                                each.token().value())));

        assertThat(locks.callAsync(Resource.named("one"), isRaised).join()).isTrue();
        assertThat(locks.callAllAsync(
                                LockSet.of(List.of(Resource.named("two"), Resource.named("three")), locks::optionsFor),
                                isRaised)
                        .join())
                .isTrue();
    }

    @Test
    void withoutFencingByDefaultOnlyALeaderThatAsksIsFenced() {
        try (Shop old = startLeader(
                "coordination.locks.fenced=false",
                "coordination.election.groups.configured.priority=1",
                "coordination.election.groups.fenced.priority=1")) {
            assertThat(isFenced(old, old.bean(Work.class)::asLeader)).isFalse();
            assertThat(isFenced(old, old.bean(Work.class)::asFencedLeader)).isTrue();
        }
    }

    static class CoordinatorDecorator implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof InstanceCoordinator
                    ? ProxyFactory.getProxy(InstanceCoordinator.class, new SingletonTargetSource(bean))
                    : bean;
        }
    }

    @Test
    void annotationAlsoAppliesWithACoordinatorOfTheApplication() {
        try (Shop decorated = startLeader("spring.main.sources=" + CoordinatorDecorator.class.getName())) {
            assertThat(decorated.bean(InstanceCoordinator.class)).isNotInstanceOf(LeaderCalls.class);
            assertThat(isFenced(decorated, decorated.bean(Work.class)::asLeader))
                    .isTrue();
            assertThat(isFenced(decorated, decorated.bean(Work.class)::asUnfencedLeader))
                    .isFalse();
        }
    }

    @Test
    void adaptersAreFenced() {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        assertThat(isFenced(shop, work -> {
                    Lock lock = new LeaseLockRegistry(locks, "registry").obtain("key");
                    lock.lock();
                    try {
                        work.run();
                    } finally {
                        lock.unlock();
                    }
                }))
                .isTrue();
        assertThat(isFenced(shop, work -> {
                    SimpleLock lock = new CoordinationLockProvider(locks)
                            .lock(new LockConfiguration(
                                    Instant.now(), "provider", Duration.ofMinutes(1), Duration.ZERO))
                            .orElseThrow();
                    try {
                        work.run();
                    } finally {
                        lock.unlock();
                    }
                }))
                .isTrue();
    }

    @Test
    void onlyAnExplicitOptionTurnsFencingOff() throws InterruptedException {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        Resource options = Resource.named("options");

        assertThat(isFenced(shop, shop.bean(Work.class)::unfenced)).isFalse();
        locks.run(
                options,
                LockOptions.defaults().withFenced(false),
                lease -> assertThat(isFenced(shop, Runnable::run)).isFalse());
        locks.run(
                options,
                LockOptions.defaults(),
                lease -> assertThat(isFenced(shop, Runnable::run)).isTrue());
    }

    @Test
    void leaseThatOutlivesItsRequestDoesNotFenceTheNextOne() throws InterruptedException {
        try (Lease lease = shop.bean(DistributedLockManager.class).acquire(Resource.named("kept"))) {
            assertThat(isFenced(shop, Runnable::run)).isTrue();

            new RequestLeases(() -> shop.bean(FenceRuntime.class))
                    .requestDestroyed(new ServletRequestEvent(new MockServletContext(), new MockHttpServletRequest()));

            assertThat(isFenced(shop, Runnable::run)).isFalse();
            lease.ensureHeld();
        }
    }
}
