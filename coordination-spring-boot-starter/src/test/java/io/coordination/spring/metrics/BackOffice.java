package io.coordination.spring.metrics;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** Declares one use of each feature that has meters. Several fail, because some meters appear only then. */
@Configuration(proxyBeanMethods = false)
@EnableCaching
@EnableScheduling
@EnableWebSocketMessageBroker
class BackOffice implements WebSocketMessageBrokerConfigurer {

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/stomp");
    }

    @Bean
    CacheManager cacheManager() {
        return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    AtomicStateManager<String, String> sale(StateManagers states) {
        AtomicStateManager<String, String> sale = states.start(StateDefinition.<String, String>named("sale")
                .initial("open")
                .ends("closed")
                .transition("open", "closed")
                .build());
        Object unused = sale.watch((before, after) -> {
            throw new IllegalStateException("The sign at the door cannot be changed.");
        });
        return sale;
    }

    @Bean
    Clerk clerk() {
        return new Clerk();
    }

    static class Clerk {

        @Scheduled(cron = "0 0 0 29 2 *")
        @SchedulerLock(name = "invoices")
        void sendInvoices() {}

        @WithLock("ledger")
        @Transactional
        void writeFenced() {}

        @AtomicOperation(name = "book", rollback = "cancel", rollbackAttempts = 1, durable = true)
        void book() {
            throw new IllegalStateException("The hall is taken.");
        }

        void cancel() {
            throw new IllegalStateException("The owner of the hall is not responding.");
        }

        @CausalListener(topic = "shipments", name = "labels", oncePerApplication = true, attempts = 1)
        void printLabel(String ticket) {
            throw new IllegalStateException("The printer has no paper.");
        }
    }
}
