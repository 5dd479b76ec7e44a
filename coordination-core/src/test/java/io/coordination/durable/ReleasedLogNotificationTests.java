package io.coordination.durable;

import static io.coordination.channel.RecordingChannel.REMOTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.RecordingChannel;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the notification about new messages in a log, as release 0.3 sends it. These bytes must never change. */
class ReleasedLogNotificationTests {

    private static final String RELEASED_HEX = "5665726bc3a4756665";

    @Test
    void notificationIsWrittenAndRead() throws MalformedMessageException {
        RecordingChannel channel = new RecordingChannel();
        LogLinks links = new LogLinks(channel);
        List<String> topics = new ArrayList<>();
        links.receive(LogLinks.WAKE_UPS, topics::add);

        links.send(LogLinks.WAKE_UPS, "Verkäufe");
        assertThat(channel.sent).containsExactly("durable-topics " + RELEASED_HEX);

        channel.receivers
                .get("durable-topics")
                .received(REMOTE, Body.of(HexFormat.of().parseHex(RELEASED_HEX)));
        assertThat(topics).containsExactly("Verkäufe");
    }
}
