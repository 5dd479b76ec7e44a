package io.coordination.spring.websocket;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.support.server.FreePort;
import io.coordination.support.server.RealRedis;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** Instances of an application with a simple broker, and their STOMP clients. They are closed after each test. */
final class ChatInstances implements AfterEachCallback {
    private static final String PROBE = "probe";

    /** These take much of the startup time. {@link SpanningBrokerTests} uses the whole auto-configuration. */
    private static final String UNUSED_AUTO_CONFIGURATIONS =
            ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                    .filter(Pattern.compile("actuate|Endpoint|Health|Metrics|micrometer|Observation|Validation|Page"
                                    + "|WebMvc|ErrorMvc|HttpMessageConverters|Multipart")
                            .asPredicate())
                    .collect(Collectors.joining(","));

    /** How the instances discover and reach each other. */
    enum LinkMode {
        DIRECT,
        THROUGH_STORE,
        LISTED
    }

    private final String applicationName = "chat-" + UUID.randomUUID();
    private final List<ConfigurableApplicationContext> runningInstances = new ArrayList<>();
    private final List<String> memberProperties = Stream.of("a", "b")
            .map(node -> "coordination.peers.members." + node + "=ws://localhost:" + FreePort.find())
            .toList();
    private final WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());

    ChatInstances() {
        client.setMessageConverter(new StringMessageConverter());
    }

    /**
     * Starts an instance.
     *
     * @param configuration an additional configuration source for the application, or {@code Object} for none
     */
    ConfigurableApplicationContext start(String node, LinkMode linkMode, Class<?> configuration, String... properties) {
        ConfigurableApplicationContext instance = new SpringApplicationBuilder(ChatApplication.class, configuration)
                .properties(
                        "spring.autoconfigure.exclude=" + UNUSED_AUTO_CONFIGURATIONS,
                        "server.port=0",
                        "server.address=localhost",
                        "spring.application.name=" + applicationName,
                        "coordination.node-id=" + node,
                        "coordination.peers.address=localhost",
                        "coordination.websocket.span-instances=true")
                .properties(propertiesFor(linkMode).toArray(String[]::new))
                .properties(properties)
                .initializers((GenericApplicationContext context) -> {
                    if (linkMode == LinkMode.THROUGH_STORE) {
                        context.registerBean(
                                LettuceConnectionFactory.class,
                                () -> new LettuceConnectionFactory(
                                        "localhost", RealRedis.connections().getPort()));
                    }
                })
                .run();
        runningInstances.add(instance);
        return instance;
    }

    private List<String> propertiesFor(LinkMode linkMode) {
        return switch (linkMode) {
            case DIRECT ->
                List.of(
                        "coordination.store=jdbc",
                        "spring.datasource.url=jdbc:h2:mem:" + applicationName + ";DB_CLOSE_DELAY=-1");
            case THROUGH_STORE -> List.of("coordination.store=redis", "coordination.peers.direct=false");
            case LISTED ->
                Stream.concat(
                                memberProperties.stream(),
                                Stream.of(
                                        "coordination.store=local",
                                        "coordination.peers.secret=a secret for tests only"))
                        .toList();
        };
    }

    Browser connect(ConfigurableApplicationContext instance, String user) throws Exception {
        StompHeaders headers = new StompHeaders();
        headers.setLogin(user);
        String address =
                "ws://localhost:" + instance.getEnvironment().getRequiredProperty("local.server.port") + "/stomp";
        return new Browser(
                client.connectAsync(address, new WebSocketHttpHeaders(), headers, new StompSessionHandlerAdapter() {})
                        .get(1, TimeUnit.MINUTES));
    }

    static SimpMessagingTemplate template(ConfigurableApplicationContext instance) {
        return instance.getBean(SimpMessagingTemplate.class);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        runningInstances.forEach(ConfigurableApplicationContext::close);
    }

    static final class Browser extends StompSessionHandlerAdapter {
        /** The payloads of all frames except probes. */
        final List<String> received = new CopyOnWriteArrayList<>();

        final Set<String> headerNames = ConcurrentHashMap.newKeySet();
        private final Set<String> probes = ConcurrentHashMap.newKeySet();
        private final StompSession session;

        private Browser(StompSession session) {
            this.session = session;
        }

        Browser subscribe(String destination) {
            session.subscribe(destination, this);
            return this;
        }

        /** Sends probes until one arrives, which proves that all earlier frames from that instance have arrived. */
        void awaitProbe(ConfigurableApplicationContext sender, String destination) {
            String probe = PROBE + UUID.randomUUID();
            eventually(() -> {
                template(sender).convertAndSend(destination, probe);
                assertThat(probes).contains(probe);
            });
        }

        @Override
        public void handleFrame(StompHeaders headers, Object payload) {
            headerNames.addAll(headers.keySet());
            String text = (String) payload;
            (text.startsWith(PROBE) ? probes : received).add(text);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableWebSocketMessageBroker
    static class ChatApplication implements WebSocketMessageBrokerConfigurer {
        @Value("${chat.prefixes:/topic,/queue}")
        String[] prefixes;

        @Value("${chat.user-prefix:/user}")
        String userPrefix;

        @Value("${chat.separator:/}")
        String separator;

        @Value("${chat.receive-in-order:false}")
        boolean isOrdered;

        @Value("${chat.broker-executor:false}")
        boolean hasBrokerExecutor;

        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/stomp");
            registry.setPreserveReceiveOrder(isOrdered);
        }

        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.enableSimpleBroker(prefixes);
            registry.setApplicationDestinationPrefixes("/app");
            registry.setUserDestinationPrefix(userPrefix);
            registry.setPathMatcher(new AntPathMatcher(separator));
            registry.setPreservePublishOrder(true);
            if (hasBrokerExecutor) {
                registry.configureBrokerChannel().taskExecutor().corePoolSize(1);
            }
        }

        @Override
        public void configureWebSocketTransport(WebSocketTransportRegistration registry) {
            registry.setSendBufferSizeLimit(16 << 20);
        }

        @Override
        public void configureClientInboundChannel(ChannelRegistration registration) {
            registration.interceptors(new ChannelInterceptor() {
                @Override
                public Message<?> preSend(Message<?> message, MessageChannel channel) {
                    StompHeaderAccessor frame = MessageHeaderAccessor.getAccessor(message, StompHeaderAccessor.class);
                    if (frame.getCommand() == StompCommand.CONNECT) {
                        String user = frame.getLogin();
                        frame.setUser(() -> user);
                    }
                    return message;
                }
            });
        }
    }
}
