package io.coordination.spring.websocket;

import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.core.MessagePostProcessor;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.MessageBuilder;

/**
 * Sends a frame only to the browsers of this instance, even if the broker spans instances. Use it in code that every
 * instance runs, such as a {@code @CausalListener}. Each browser then gets the frame once, from its own instance.
 *
 * <pre>{@code
 * template.convertAndSend("/topic/sales", order, LocalBrowsers.ONLY);
 * template.convertAndSendToUser("ada", "/queue/orders", order, LocalBrowsers.ONLY);
 * }</pre>
 */
public final class LocalBrowsers {
    private static final String HEADER = "coordinationLocalOnly";

    /**
     * Marks a message with a header that browsers can neither see nor set. Thread-safe. Has no effect on a broker that
     * does not span instances.
     */
    public static final MessagePostProcessor ONLY = LocalBrowsers::mark;

    private LocalBrowsers() {}

    private static Message<?> mark(Message<?> message) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
        headers.setHeader(HEADER, true);
        return MessageBuilder.createMessage(message.getPayload(), headers.getMessageHeaders());
    }

    static boolean isMarked(MessageHeaders headers) {
        return headers.containsKey(HEADER);
    }
}
