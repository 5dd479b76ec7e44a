package io.coordination.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.MalformedMessageException;
import io.coordination.durable.internal.WaiverNotice;
import io.coordination.durable.internal.Waivers;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaiverNoticeTests {

    @Test
    void bytesAreAsDocumented() throws MalformedMessageException {
        WaiverNotice renewal = new WaiverNotice(7, -1, null, 2, 3, null);
        WaiverNotice change = new WaiverNotice(7, 1, 2L, 2, 3, Map.of("sales", 5L));

        assertThat(HexFormat.of().formatHex(renewal.write().bytes())).isEqualTo("0007010203");
        assertThat(HexFormat.of().formatHex(change.write().bytes())).isEqualTo("030702040203010573616c65730a");
        assertThat(WaiverNotice.read(renewal.write())).isEqualTo(renewal);
        assertThat(WaiverNotice.read(change.write())).isEqualTo(change);
    }

    @Test
    void noticeFitsIntoAMessageForAnyNumberOfTopics() throws MalformedMessageException {
        Waivers waivers = new Waivers(new ProcessId("a", 1));
        IntStream.range(1_000, 1_300).forEach(number -> waivers.onLogKnown(number + "€".repeat(124), Long.MAX_VALUE));

        WaiverNotice notice = waivers.noticeFor(new ProcessId("b", 1), 0);

        assertThat(WaiverNotice.read(notice.write()).waivers()).hasSize(100);
    }
}
