package io.coordination.jdbc.internal.notification;

import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.lock.SharedWakeUps;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sends wake-ups over links between instances that do not receive PostgreSQL notifications. */
public record FallbackWakeUps(Channel links, NotificationStatus status) {

    public void deliverTo(SharedWakeUps wakeUps) {
        links.receive(SharedWakeUps.DESTINATION, (from, body) -> {
            try {
                // If notifications work, the same wake-up also arrives as a notification
                if (!status.isDelivering()) {
                    wakeUps.received(new String(body.bytes(), StandardCharsets.UTF_8));
                }
            } catch (IllegalArgumentException malformed) {
                throw new MalformedMessageException("A wake-up from " + from + " is malformed.");
            }
        });
    }

    public void send(List<String> messages) {
        if (status.isDelivering()) {
            return;
        }
        for (Member member : links.members()) {
            // An instance without a receiver for this destination would log a warning
            if (links.hasReceiver(member.node(), SharedWakeUps.DESTINATION)) {
                for (String message : messages) {
                    Body body = Body.of(message.getBytes(StandardCharsets.UTF_8));
                    links.send(member.node(), Lane.CONTROL, SharedWakeUps.DESTINATION, body);
                }
            }
        }
    }
}
