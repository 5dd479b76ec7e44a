package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

class BrokerRelayTests {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableWebSocketMessageBroker
    static class RelayApplication implements WebSocketMessageBrokerConfigurer {
        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/stomp");
        }

        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.enableStompBrokerRelay("/topic").setAutoStartup(false);
        }
    }

    @Test
    void brokerRelayCannotSpanInstances() {
        assertThatThrownBy(() -> SpringApplication.run(
                        RelayApplication.class,
                        "--server.port=0",
                        "--coordination.store=local",
                        "--coordination.websocket.span-instances=true"))
                .rootCause()
                .hasMessageContaining("relays to an external broker");
    }

    @Test
    void nothingIsLoadedWithoutBroker() {
        try (var app = SpringApplication.run(
                Cluster.Plain.class,
                "--server.port=0",
                "--coordination.store=local",
                "--coordination.websocket.span-instances=true")) {
            assertThat(app.getBeanDefinitionNames()).noneMatch(name -> name.contains("Spanning"));
        }
    }
}
