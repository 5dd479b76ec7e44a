package io.coordination.benchmarks.browsers;

import io.coordination.benchmarks.loopback.Loopback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** Instances of an application with a simple broker, all in this JVM. A single instance uses Spring's plain broker. */
final class Brokers implements AutoCloseable {
    @EnableAutoConfiguration(excludeName = "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration")
    @EnableWebSocketMessageBroker
    static class Application implements WebSocketMessageBrokerConfigurer {
        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/stomp");
        }

        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.enableSimpleBroker("/topic");
        }
    }

    final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

    Brokers(int count) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        for (int i = 0; i < count; i++) {
            settings.put(
                    "coordination.peers.members.node-" + i,
                    Loopback.address(Loopback.freePort()).toString());
        }
        for (int i = 0; i < count; i++) {
            contexts.add(new SpringApplicationBuilder(Application.class)
                    .properties(settings)
                    .properties(
                            "server.port=0",
                            "server.tomcat.max-connections=20000",
                            "server.shutdown=immediate",
                            "logging.level.root=off",
                            "spring.main.banner-mode=off",
                            "coordination.store=local",
                            "coordination.peers.secret=a secret of the benchmark",
                            "coordination.node-id=node-" + i,
                            "coordination.websocket.span-instances=" + (count > 1))
                    .run());
        }
    }

    int port(int browserIndex) {
        return contexts.get(browserIndex % contexts.size())
                .getEnvironment()
                .getRequiredProperty("local.server.port", Integer.class);
    }

    void send(int instance, int destination) {
        contexts.get(instance % contexts.size())
                .getBean(SimpMessagingTemplate.class)
                .convertAndSend("/topic/" + destination, "x".repeat(80) + "@" + System.nanoTime());
    }

    @Override
    public void close() {
        contexts.forEach(ConfigurableApplicationContext::close);
    }
}
