package io.coordination.sample.news;

import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Sends committed seat changes to browsers. {@code coordination.websocket.span-instances} forwards them to the other
 * instances.
 */
@Component
class LiveSeats {
    private final SimpMessagingTemplate messagingTemplate;

    LiveSeats(SimpMessagingTemplate messagingTemplate) {
        this.messagingTemplate = messagingTemplate;
    }

    @TransactionalEventListener
    void send(SeatNews news) {
        messagingTemplate.convertAndSend("/topic/seats", news);
    }
}
