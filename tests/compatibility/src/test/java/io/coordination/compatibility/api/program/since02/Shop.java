package io.coordination.compatibility.api.program.since02;

import io.coordination.annotation.CausalListener;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application with a database, a STOMP broker, and a listener that fails for each order. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSocketMessageBroker
class Shop implements WebSocketMessageBrokerConfigurer {

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    final List<String> attempts = new CopyOnWriteArrayList<>();

    /** Marks a test class that runs against the shared {@link Shop} application context. */
    @Retention(RetentionPolicy.RUNTIME)
    @SpringBootTest(
            classes = Shop.class,
            webEnvironment = SpringBootTest.WebEnvironment.NONE,
            properties = {
                "coordination.node-id=shop-a",
                "coordination.store=jdbc",
                "coordination.jdbc.application=shop",
                "coordination.peers.direct=false",
                "coordination.websocket.span-instances=true",
                "coordination.page.actions=true",
                "coordination.messages.topics.sales.publish=durable",
                "coordination.election.groups.expiry.priority=1",
                "management.endpoints.web.exposure.include=*",
                "spring.datasource.generate-unique-name=true"
            })
    @interface Open {}

    static ConditionFactory awaitWithTimeout() {
        return Awaitility.await().atMost(TIMEOUT);
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/stomp");
    }

    @CausalListener(topic = "orders", name = "shipping", attempts = 1)
    void ship(String order) {
        attempts.add(order);
        throw new IllegalStateException("The address is missing.");
    }
}
