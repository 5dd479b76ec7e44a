package io.coordination.spring.internal.timer;

import static io.coordination.spring.internal.timer.TimerShops.HOUR;
import static io.coordination.spring.internal.timer.TimerShops.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.test.timer.TestTimers;
import io.coordination.timer.Timers;
import io.coordination.timer.internal.TimerService;
import io.coordination.timer.internal.TimerStore;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;

/** Tests that {@link TestTimers} also waits for a timer that fires by itself between two of its queries. */
@Timeout(120)
@Tag("integration")
class TestTimersTests {

    @AutoClose
    static final TimerShops shops = new TimerShops(Listener.class, TestTimers.class);

    private final Shop shop = shops.on(Server.H2);
    private final TimerService service = shop.bean(TimerService.class);
    private final Listener listener = shop.bean(Listener.class);

    static class Listener {

        final Queue<String> handled = new ConcurrentLinkedQueue<>();
        volatile CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();
        private final Timers timers;

        Listener(Timers timers) {
            this.timers = timers;
        }

        @CausalListener(topic = TOPIC, oncePerApplication = true)
        public void onTimer(String step) {
            mayFinish.join();
            handled.add(step);
            if (step.equals("remind")) {
                timers.publishAfter(TOPIC, "expire", "expire", HOUR);
            }
        }
    }

    @BeforeEach
    void setReminder() {
        listener.handled.clear();
        listener.mayFinish = new CompletableFuture<>();
        shop.bean(Timers.class).publishAfter(TOPIC, "remind", "remind", HOUR);
    }

    @AfterEach
    void fireRemainingTimers() {
        listener.mayFinish.complete(true);
        shop.bean(TestTimers.class).advance(HOUR.multipliedBy(3));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void waitsForTheListenerOfATimerThatFiresAfterAnyQuery(int query) {
        AtomicInteger queries = new AtomicInteger();

        advance(() -> {
            if (queries.incrementAndGet() == query) {
                fireReminder();
            }
        });

        assertThat(listener.handled).containsExactly("remind", "expire");
    }

    @Test
    void findsTheTimerOfAListenerThatRunsBetweenTwoSnapshots() {
        AtomicInteger queries = new AtomicInteger();

        advance(() -> {
            int query = queries.incrementAndGet();
            if (query == 1) {
                fireReminder();
            } else if (query == 2) {
                listener.mayFinish.complete(true);
                Shop.await(() -> service.topics.queryActivity().busyListeners().isEmpty());
            }
        });

        assertThat(listener.handled).containsExactly("remind", "expire");
    }

    @Test
    void waitsForALocalListenerWhoseHeartbeatIsLate() {
        advance(() -> shop.outside.update(
                "update coordination_outbox_cursor set seen_at = ? where node <> ''",
                (System.currentTimeMillis() - 6_000) * 1_000));

        assertThat(listener.handled).containsExactly("remind", "expire");
    }

    private void fireReminder() {
        service.search("remind").forEach(timer -> service.fireNow(timer.handle()));
        Shop.await(() -> service.search("remind").isEmpty());
    }

    /** The listener does not finish until the test kit has seen that it is busy. */
    private void advance(Runnable afterEachQuery) {
        MethodInterceptor interceptor = call -> {
            Object result = call.proceed();
            if (result instanceof TimerTopics.Activity activity
                    && !activity.busyListeners().isEmpty()) {
                listener.mayFinish.complete(true);
            }
            if (result != null) {
                afterEachQuery.run();
            }
            // The intercepted service is not started, so the application's must fire the timers
            service.wake();
            return result;
        };
        LocalInstance instance = shop.bean(LocalInstance.class);
        TimerService intercepted = new TimerService(
                intercept(TimerStore.class, service.store, interceptor),
                intercept(TimerTopics.class, service.topics, interceptor),
                instance.id(),
                instance.time(),
                instance.scheduler());
        BeanUtils.instantiateClass(
                        BeanUtils.getResolvableConstructor(TestTimers.class),
                        intercepted,
                        shop.bean(DurableListeners.class))
                .advance(HOUR.multipliedBy(3));
    }

    private static <T> T intercept(Class<T> type, T target, MethodInterceptor interceptor) {
        ProxyFactory factory = new ProxyFactory(type, interceptor);
        factory.setTarget(target);
        return type.cast(factory.getProxy());
    }
}
