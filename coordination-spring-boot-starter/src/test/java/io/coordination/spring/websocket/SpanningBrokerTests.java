package io.coordination.spring.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.support.server.FreePort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/**
 * Verifies that the simple brokers of two instances in a member list act as one. {@code ChatTests} covers all features,
 * with discovered instances and a browser.
 */
@Tag("integration")
class SpanningBrokerTests {

    private final List<String> members = Stream.of("a", "b")
            .map(node -> "--coordination.peers.members." + node + "=ws://localhost:" + FreePort.find())
            .toList();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void clientReceivesTopicAndUserFramesOfOtherInstance() throws Exception {
        try (ConfigurableApplicationContext a = start("a");
                ConfigurableApplicationContext b = start("b")) {
            StompSession session = connect(b);
            StompSessionHandlerAdapter listener = new StompSessionHandlerAdapter() {
                @Override
                public void handleFrame(StompHeaders headers, Object payload) {
                    received.add(payload + " at " + headers.getDestination());
                }
            };
            session.subscribe("/topic/seats", listener);
            session.subscribe("/user/queue/notes", listener);
            SimpMessagingTemplate template = a.getBean(SimpMessagingTemplate.class);

            // Frames are not forwarded until the sending instance knows the subscriptions
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                template.convertAndSend("/topic/seats", "sold");
                template.convertAndSendToUser("bob", "/queue/notes", "for bob");
                template.convertAndSendToUser("ada", "/queue/notes", "for ada");
                assertThat(received).containsOnly("sold at /topic/seats", "for ada at /user/queue/notes");
            });
            assertThat(a.getBean(SimpUserRegistry.class).getUsers())
                    .extracting(SimpUser::getName)
                    .containsExactly("ada");
            // A frame that announces a disconnect at shutdown still reaches the other instance
            a.addApplicationListener(event -> {
                if (event instanceof SessionDisconnectEvent) {
                    template.convertAndSend("/topic/seats", "left");
                }
            });
            connect(a);
            SpringApplication.exit(a);
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> received.contains("left at /topic/seats"));
            session.disconnect();
        }
    }

    private static StompSession connect(ConfigurableApplicationContext instance) throws Exception {
        WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());
        client.setMessageConverter(new StringMessageConverter());
        String port = instance.getEnvironment().getRequiredProperty("local.server.port");
        return client.connectAsync("ws://localhost:" + port + "/stomp", new StompSessionHandlerAdapter() {})
                .get(1, TimeUnit.MINUTES);
    }

    private ConfigurableApplicationContext start(String node) {
        return new SpringApplicationBuilder(SingleUserApplication.class)
                .properties(
                        "server.port=0",
                        "coordination.node-id=" + node,
                        "coordination.store=local",
                        "coordination.peers.address=localhost",
                        "coordination.peers.secret=a secret for tests only",
                        "coordination.websocket.span-instances=true")
                .run(members.toArray(String[]::new));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableWebSocketMessageBroker
    static class SingleUserApplication implements WebSocketMessageBrokerConfigurer {

        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/stomp");
        }

        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.enableSimpleBroker("/topic", "/queue");
        }

        @Override
        public void configureClientInboundChannel(ChannelRegistration registration) {
            registration.interceptors(new ChannelInterceptor() {
                @Override
                public Message<?> preSend(Message<?> message, MessageChannel channel) {
                    MessageHeaderAccessor.getAccessor(message, StompHeaderAccessor.class)
                            .setUser(() -> "ada");
                    return message;
                }
            });
        }
    }
}
