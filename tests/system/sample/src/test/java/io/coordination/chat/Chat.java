package io.coordination.chat;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.MessageExceptionHandler;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application that was written for one instance with a simple broker. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSocketMessageBroker
public class Chat implements WebSocketMessageBrokerConfigurer {
    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/stomp").setAllowedOriginPatterns("*");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
        registry.setApplicationDestinationPrefixes("/app")
                .setPreservePublishOrder(true)
                .enableSimpleBroker("/topic", "/queue")
                .setSelectorHeaderName("selector");
    }

    /** Uses the login as the user name, and lets only Bob use the staff topic. */
    @Override
    public void configureClientInboundChannel(ChannelRegistration registration) {
        // A single thread keeps the order. With setPreserveReceiveOrder, Spring would reach only one session of a user.
        registration.taskExecutor().corePoolSize(1);
        registration.interceptors(new ChannelInterceptor() {
            @Override
            public Message<?> preSend(Message<?> message, MessageChannel channel) {
                var headers = MessageHeaderAccessor.getAccessor(message, StompHeaderAccessor.class);
                if (headers.getCommand() == StompCommand.CONNECT) {
                    String name = headers.getLogin();
                    headers.setUser(() -> name);
                }
                return "/topic/staff".equals(headers.getDestination())
                                && !headers.getUser().getName().equals("bob")
                        ? null
                        : message;
            }
        });
    }

    @Controller
    static class ChatController {
        private final SimpMessagingTemplate template;

        ChatController(SimpMessagingTemplate template) {
            this.template = template;
        }

        @MessageMapping("/plain")
        String replyToDefaultTopic(String text) {
            return text;
        }

        @MessageMapping("/room/{room}")
        @SendTo("/topic/room/{room}")
        String sendToRoom(String text) {
            return text;
        }

        @MessageMapping("/me")
        @SendToUser("/queue/notes")
        String replyToUser(String text) {
            return text;
        }

        @MessageMapping("/window")
        @SendToUser(destinations = "/queue/notes", broadcast = false)
        String replyToSession(String text) {
            return text;
        }

        @MessageMapping("/to/{user}")
        void sendToUser(@DestinationVariable String user, String text) {
            template.convertAndSendToUser(user, "/queue/notes", text);
        }

        @MessageMapping("/fail")
        void fail(String text) {
            throw new IllegalStateException(text);
        }

        @MessageExceptionHandler
        @SendToUser("/queue/notes")
        String handleFailure(IllegalStateException failure) {
            return failure.getMessage();
        }

        @SubscribeMapping("/welcome")
        String welcome() {
            return "hello";
        }
    }
}
