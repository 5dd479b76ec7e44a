package io.coordination.compatibility.api.program.since04;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.coordination.ContextPropagator;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.Droppable;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.MessageType;
import io.coordination.causal.ReceivedMessage;
import io.coordination.state.StateDefinition;
import io.coordination.test.timer.WithTestTimers;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.Transactional;

/** An application with a database, tenants, fenced locks, timers, and a listener that fails for each complaint. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
            "org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration"
        })
@EnableScheduling
@EnableCaching
class Hotel {

    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    /** Marks a test class that runs against the shared {@link Hotel} application context. */
    @Retention(RetentionPolicy.RUNTIME)
    @WithTestTimers
    @SpringBootTest(
            classes = Hotel.class,
            webEnvironment = SpringBootTest.WebEnvironment.NONE,
            properties = {
                "coordination.node-id=desk-a",
                "coordination.store=auto",
                "coordination.peers.direct=false",
                "coordination.caches.names=rates",
                "management.endpoints.web.exposure.include=coordination",
                "coordination.locks.names.safe.fenced=true",
                "spring.datasource.generate-unique-name=true"
            })
    @interface Open {}

    @MessageType(value = "booking", formerNames = "reservation")
    record Booking(String guest, @Droppable @JsonIgnore int doorCode) {}

    static ConditionFactory awaitWithTimeout() {
        return Awaitility.await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT);
    }

    @Bean
    CacheManager cacheManager() {
        return new ConcurrentMapCacheManager("rates");
    }

    @Bean
    ContextPropagator tenantPropagator() {
        return new ContextPropagator() {
            @Override
            public Map<String, String> save() {
                return TENANT.get() == null ? Map.of() : Map.of("tenant", TENANT.get());
            }

            @Override
            public ContextPropagator.Scope restore(Map<String, String> headers) {
                TENANT.set(headers.get("tenant"));
                return TENANT::remove;
            }
        };
    }

    @Bean
    StateDefinition<String, String> room() {
        return StateDefinition.<String, String>named("room")
                .initial("reserved")
                .transition("reserved", "free", expire -> expire.after(Duration.ofHours(1)))
                .build();
    }

    @Bean
    Reception reception() {
        return new Reception();
    }

    static class Reception {

        private final List<ReceivedMessage<Booking>> wakeUpCalls = new CopyOnWriteArrayList<>();

        List<ReceivedMessage<Booking>> wakeUpCalls() {
            return wakeUpCalls;
        }

        @WithLock(name = "check-in", fenced = true)
        @Transactional
        void checkIn() {}

        @SchedulerLock(name = "night-audit", fenced = true)
        @Transactional
        void audit() {}

        @CausalListener(topic = "wake-up", name = "telephone", oncePerApplication = true)
        void call(ReceivedMessage<Booking> message) {
            wakeUpCalls.add(message);
        }

        @CausalListener(
                topic = "complaints",
                name = "manager",
                oncePerApplication = true,
                key = "#booking.guest",
                attempts = 1)
        void apologize(Booking booking) {
            throw new IllegalStateException("The manager of " + TENANT.get() + " is away.");
        }
    }
}
