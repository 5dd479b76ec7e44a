package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.durable.internal.WaiverExchange;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests destinations that release 0.4 has added. It sends to them only if the other instance names them, so a changed
 * name would cause no error.
 */
class ReleasedDestinationsTests {

    private static final ProcessId SELF = new ProcessId("box-a", 1);

    private final RecordingChannel channel = new RecordingChannel();
    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);

    @AfterEach
    void stopScheduler() {
        scheduler.close();
    }

    @Test
    void waiversAreReceived() {
        new WaiverExchange(SELF, channel, time, scheduler).registerReceiver();

        assertThat(channel.receivers).containsKey("durable-waivers");
    }
}
