package io.coordination.jdbc;

import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.lock.SharedWakeUps;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Carries wake-ups over links, between copies that get no notifications of PostgreSQL. */
record FallbackWakeUps(Channel links, NotificationStatus status) {

    void deliverTo(SharedWakeUps wakeUps) {
        links.receive(SharedWakeUps.DESTINATION, (from, body) -> {
            try {
                // Otherwise the same wake-up comes as a notification
                if (!status.arrive()) {
                    wakeUps.received(new String(body.bytes(), StandardCharsets.UTF_8));
                }
            } catch (IllegalArgumentException malformed) {
                throw new MalformedMessageException("A wake-up of " + from + " is malformed.");
            }
        });
    }

    void send(List<String> texts) {
        if (status.arrive()) {
            return;
        }
        for (Member member : links.members()) {
            // On PostgreSQL, release 0.2 has no receiver, and would warn
            if (links.hasReceiver(member.node(), SharedWakeUps.DESTINATION)) {
                for (String text : texts) {
                    Body body = Body.of(text.getBytes(StandardCharsets.UTF_8));
                    links.send(member.node(), Lane.CONTROL, SharedWakeUps.DESTINATION, body);
                }
            }
        }
    }
}
