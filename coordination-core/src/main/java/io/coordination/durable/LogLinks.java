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
final class LogLinks {

    private static final Destination WAKE_UPS = new Destination("durable-topics");

    private final @Nullable Channel channel;

    LogLinks(@Nullable Channel channel) {
        this.channel = channel;
    }

    /**
     * Registers the receiver of wake-ups. Must be called before the links open, because its presence signals to other
     * instances that this instance reads the log.
     */
    void registerReceiver(Consumer<String> wakeUpListener) {
        if (channel != null) {
            channel.receive(
                    WAKE_UPS, (from, body) -> wakeUpListener.accept(new String(body.bytes(), StandardCharsets.UTF_8)));
        }
    }

    void notifyOtherInstances(String topic) {
        if (channel != null) {
            Body body = Body.of(topic.getBytes(StandardCharsets.UTF_8));
            for (Member member : channel.members()) {
                if (member.linked() != null && channel.hasReceiver(member.node(), WAKE_UPS)) {
                    channel.send(member.node(), Lane.DATA, WAKE_UPS, body);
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
