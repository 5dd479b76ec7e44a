package io.coordination.spring.permits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.MalformedMessageException;
import io.coordination.spring.FakeChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the message with the numbers of permits, as release 0.3 sends it. These bytes must never change. */
@Timeout(60)
class ReleasedPermitLimitsTests {

    private static final String SOUTH_HAS_300 = "0453c3bc64" + "ac02";
    private static final String MAIL_VARIES = "046d61696c" + "00";

    private final FakeChannel channel = new FakeChannel();
    private final PermitLimits limits = new PermitLimits();

    @Test
    void limitsAreWrittenAsReleased() throws InterruptedException {
        limits.lockNamed("Süd", 300);
        limits.lockNamed("seat", 1);

        limits.compareWithPeers(channel);

        assertThat(channel.takeSent("permits")).isEqualTo(SOUTH_HAS_300);
    }

    @Test
    void releasedLimitsAreRead() throws MalformedMessageException {
        limits.lockNamed("Süd", 2);
        limits.lockNamed("mail", 2);
        limits.compareWithPeers(channel);

        channel.deliver("permits", MAIL_VARIES + SOUTH_HAS_300);

        assertThat(limits.disagreements()).containsExactly(new PermitLimits.Disagreement("Süd", 2, "box-b", 300));
    }
}
