package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnerLeaseTests {

    private final OwnerLease lease = new OwnerLease(Duration.ofSeconds(10));

    private static Moment at(int second) {
        return new Moment(second * 1_000_000_000L, second * 1_000_000L);
    }

    private void renewEachSecond(int from, int to) {
        IntStream.rangeClosed(from, to).forEach(second -> lease.onRenewed(at(second), at(second)));
    }

    @Test
    void leaseIsMeasuredFromRequestWithSafetyMargin() {
        lease.onRenewed(at(0), at(4));
        assertThat(lease.isHeld(at(8))).isTrue();
        assertThat(lease.isHeld(at(9))).isFalse();
    }

    @Test
    void renewalAfterExpiryStartsNewGeneration() {
        renewEachSecond(0, 1);
        long initialGeneration = lease.generation();
        lease.onRenewed(at(2), at(11));
        renewEachSecond(12, 13);
        assertThat(lease.isHeldSince(initialGeneration, at(13))).isFalse();
        assertThat(lease.isHeldSince(lease.generation(), at(13))).isTrue();
    }

    @Test
    void otherOwnersAreNotSuspectedRightAfterOutage() {
        renewEachSecond(0, 5);
        assertThat(lease.maySuspectOthers(at(5))).isTrue();
        lease.onRenewalFailed();
        renewEachSecond(6, 10);
        assertThat(lease.maySuspectOthers(at(10))).isFalse();
        assertThat(lease.maySuspectOthers(at(11))).isTrue();
        assertThat(lease.maySuspectOthers(at(15))).isFalse();
        renewEachSecond(16, 17);
        assertThat(lease.maySuspectOthers(at(17))).isFalse();
    }
}
