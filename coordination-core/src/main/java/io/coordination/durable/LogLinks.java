package io.coordination.durable;

import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Notifies other instances of new messages in the log. A lost wake-up only delays them until their next poll. */
record LogLinks(@Nullable Channel channel) {

    /** A topic has new messages. The presence of a receiver shows that an instance reads the log. */
    static final Destination WAKE_UPS = new Destination("durable-topics");

    /** A publisher waits until the listeners of a topic have handled or passed its message. */
    static final Destination AWAITED = new Destination("durable-awaited");

    /** Registers a receiver of topic names. Must be called before the links open. */
    void receive(Destination destination, Consumer<String> receiver) {
        if (channel != null) {
            channel.receive(
                    destination, (from, body) -> receiver.accept(new String(body.bytes(), StandardCharsets.UTF_8)));
        }
    }

    void send(Destination destination, String topic) {
        if (channel != null) {
            Body body = Body.of(topic.getBytes(StandardCharsets.UTF_8));
            for (Member member : channel.members()) {
                if (member.linked() != null && channel.hasReceiver(member.node(), destination)) {
                    channel.send(member.node(), Lane.DATA, destination, body);
                }
            }
        }
    }

    /** Whether any linked instance receives durable messages only through the broadcast. */
    boolean hasInstanceWithoutLog() {
        Channel links = channel;
        return links != null
                && links.members().stream()
                        .anyMatch(member -> member.linked() != null && !links.hasReceiver(member.node(), WAKE_UPS));
    }
}
