package io.coordination.compatibility.description;

import io.coordination.annotation.CausalListener;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application with a broker and a cache, and with a state machine and a subscriber that both produce failures. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(excludeName = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration")
@EnableWebSocketMessageBroker
@EnableCaching
class BoxOffice implements WebSocketMessageBrokerConfigurer {

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/stomp");
    }

    @Bean
    CacheManager cacheManager() {
        return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    Signals signals() {
        return new Signals();
    }

    @Bean
    AtomicStateManager<String, String> sale(StateManagers states) {
        AtomicStateManager<String, String> sale = states.start(StateDefinition.<String, String>named("sale")
                .initial("open")
                .transition("open", "closed", close -> close.on("close"))
                .transition(
                        "closed",
                        "open",
                        open -> open.on("open").then("unlock the door", context -> {
                            throw new IllegalStateException("The key is lost.");
                        }))
                .build());
        sale.watch((before, after) -> {
            throw new IllegalStateException("The sign at the door cannot be changed.");
        });
        return sale;
    }

    @Bean
    Board board() {
        return new Board();
    }

    static class Board {

        @CausalListener(topic = "sold", name = "board", attempts = 1)
        void show(String seat) {
            throw new IllegalStateException("Seat " + seat + " is not on the board.");
        }
    }
}
