package io.coordination.compatibility.api.program;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.OnLost;
import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Priority;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.event.StateChanged;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** An application that sells seats. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class BoxOffice {

    /** Marks tests that share one running {@link BoxOffice} application. */
    @Retention(RetentionPolicy.RUNTIME)
    @SpringBootTest(
            classes = BoxOffice.class,
            webEnvironment = SpringBootTest.WebEnvironment.NONE,
            properties = {
                "coordination.node-id=box-a",
                "coordination.store=local",
                "coordination.election.groups.expiry.priority=1",
                "management.endpoints.web.exposure.include=*",
                "management.endpoint.lockrelease.access=unrestricted",
                "spring.datasource.generate-unique-name=true"
            })
    @interface Open {}

    @Bean
    AtomicStateManager<String, String> door(StateManagers states) {
        return states.start(StateDefinition.<String, String>named("door")
                .initial("closed")
                .transition("closed", "open", way -> way.on("open"))
                .transition("open", "closed", way -> way.on("close"))
                .build());
    }

    @Bean
    Tickets tickets(DistributedLockManager locks) {
        return new Tickets(locks);
    }

    /** A bean whose methods acquire locks, run as operations with rollback, and listen to messages. */
    static class Tickets {

        private final List<String> log = new CopyOnWriteArrayList<>();
        private final DistributedLockManager locks;

        Tickets(DistributedLockManager locks) {
            this.locks = locks;
        }

        List<String> log() {
            return log;
        }

        @WithLock(
                name = "seat",
                key = "#seat",
                lease = "30s",
                waitAtMost = "5s",
                retryInterval = "50ms",
                maxRetries = 10,
                maximumHold = "1m",
                renew = true,
                onLost = OnLost.REPORT,
                whenBusy = WhenBusy.FAIL,
                onStoreFailure = OnStoreFailure.FAIL,
                minimumHold = "0s")
        String sell(String seat) {
            return locks.current().orElseThrow().resource() + " is sold";
        }

        @WithLock("report")
        String report() {
            return locks.current().orElseThrow().resource().name();
        }

        @AtomicOperation(
                name = "purchase",
                id = "#order",
                key = "#customer",
                rollback = "refund",
                priority = Priority.HIGH,
                timeout = "10s",
                queueTimeout = "11s",
                deadline = "20s",
                retries = 1,
                retryBackoff = "1ms",
                rollbackTimeout = "5s",
                rollbackAttempts = 2,
                interrupt = true,
                cancelGrace = "1s",
                onAbandoned = OnAbandoned.HOLD,
                whenDuplicate = WhenDuplicate.REJECT)
        String purchase(String order, String customer) {
            if (customer.equals("nobody")) {
                throw new IllegalArgumentException("The payment was declined.");
            }
            return order + " of " + customer;
        }

        void refund(String order, String customer) {
            log.add("refund " + order);
        }

        @AtomicOperation(value = "print", id = "#order", dependsOn = "purchase")
        String print(String order) {
            return order + " is printed";
        }

        @CausalListener(
                topic = "seats",
                name = "board",
                concurrency = 1,
                attempts = 3,
                timeout = "10s",
                exactlyOnce = false)
        void onSold(String seat) {
            log.add("sold " + seat);
        }

        @CausalListener("news")
        void onNews(String news) {
            log.add(news);
        }

        @LeaderOnly(group = "expiry", elsewhere = LeaderOnly.Elsewhere.FAIL)
        String expire() {
            return "expired";
        }

        @LeaderOnly("expiry")
        void remind() {
            log.add("reminded");
        }

        @SchedulerLock(
                name = "invoices",
                minimumHold = "1ms",
                lease = "30s",
                maximumHold = "1m",
                onStoreFailure = OnStoreFailure.SKIP)
        void sendInvoices() {
            log.add("invoices");
        }

        @EventListener
        void onStateChanged(StateChanged event) {
            log.add(event.name() + ", " + event.definition() + ", is "
                    + event.transition().to());
        }
    }
}
