package io.coordination.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.MalformedMessageException;
import io.coordination.durable.internal.WaiverNotice;
import io.coordination.durable.internal.Waivers;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaiverNoticeTests {

    @Test
    void bytesAreAsDocumented() throws MalformedMessageException {
        WaiverNotice renewal = new WaiverNotice(7, -1, null, 2, 3, null, List.of());
        WaiverNotice change = new WaiverNotice(7, 1, 2L, 2, 3, Map.of("sales", 5L), List.of(new ProcessId("c", 9)));

        assertThat(HexFormat.of().formatHex(renewal.write().bytes())).isEqualTo("000701020300");
        assertThat(HexFormat.of().formatHex(change.write().bytes())).isEqualTo("030702040203010573616c65730a01016309");
        assertThat(WaiverNotice.read(renewal.write())).isEqualTo(renewal);
        assertThat(WaiverNotice.read(change.write())).isEqualTo(change);
    }

    @Test
    void noticeFitsIntoAMessageForAnyNumberOfTopicsAndNewcomers() throws MalformedMessageException {
        Waivers waivers = new Waivers(new ProcessId("a", 1));
        IntStream.range(1_000, 1_300).forEach(number -> waivers.onLogKnown(number + "€".repeat(124), Long.MAX_VALUE));

        IntStream.range(1_000, 1_100)
                .forEach(number -> waivers.onLinked(new ProcessId(number + "€".repeat(124), Long.MAX_VALUE), 0));

        WaiverNotice notice = waivers.noticeFor(new ProcessId("b", 1), 0);

        assertThat(WaiverNotice.read(notice.write()).waivers()).hasSize(100);
    }

    @Test
    void newcomerOfAnotherProcessGetsTheBroadcast() {
        ProcessId a = new ProcessId("a", 1);
        ProcessId b = new ProcessId("b", 1);
        Waivers publisher = new Waivers(a);
        Waivers listener = new Waivers(b);
        publisher.onLogKnown("sales", 1);
        listener.onLogKnown("sales", 1);
        listener.onLinked(a, 0);
        listener.onNotice(a, publisher.noticeFor(b, 0), 0);
        publisher.onNotice(b, listener.noticeFor(a, 0), 0);
        assertThat(publisher.isWaived("sales", List.of(b), 0)).isTrue();

        listener.onLinked(new ProcessId("c", 1), 1);
        publisher.onNotice(b, listener.noticeFor(a, 1), 1);

        assertThat(publisher.isWaived("sales", List.of(b), 1)).isFalse();
    }
}
