package io.coordination.durable;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.ProcessId;
import io.coordination.durable.internal.WaiverNotice;
import io.coordination.durable.internal.Waivers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WaiversWalkTests {

    private static final int SEEDS = 30;

    @Test
    void noSubscriberMissesAMessage() {
        assertThatNoException().isThrownBy(() -> LongStream.range(0, SEEDS).forEach(WaiversWalk::run));
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(50 * SEEDS, WaiversWalk::run);
    }

    /** The walks rarely get here: the publisher must forget a process, and then receive a very late notice of it. */
    @Test
    void noticeOfAnUnknownVersionRenewsNoWaiver() {
        ProcessId other = new ProcessId("b", 1);
        long now = Duration.ofMinutes(1).toNanos();
        Waivers publisher = new Waivers(new ProcessId("a", 1));
        publisher.onLogKnown("sales", 1);

        publisher.onNotice(other, new WaiverNotice(1, 0, 0L, 2, 0, Map.of("sales", 1L)), now);
        publisher.onNotice(other, new WaiverNotice(1, now, now, 3, 0, null), now);

        if (publisher.isWaived("sales", List.of(other), now)) {
            throw new AssertionError("a subscriber misses a message");
        }
    }

    @Tag("mutations")
    @Test
    void renewalByAnUnknownVersionIsDetected() {
        missesMessage("a notice of an unknown version renews the waiver", "&& notice.version() == peer.version", "")
                .assertDetectedBy(this::noticeOfAnUnknownVersionRenewsNoWaiver);
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                missesMessage("a waiver never expires", "now >= peer.validUntil", "false"),
                missesMessage("the lease counts from the arrival of the echo", "Math.min(echo, now)", "now"),
                missesMessage("a subscription waits for no publisher", "revokedInVersion = version;", ""),
                missesMessage("an old notice replaces a newer one", "notice.version() > peer.version", "true"),
                missesMessage(
                        "the publisher's own subscribers do not count",
                        "!subscriberCounts.containsKey(topic);",
                        "true;"),
                missesMessage("a newcomer joins at once", "return revocationEndsAt() <= now;", "return true;"),
                missesMessage("a newcomer revokes nothing", "newcomer = process;", ""),
                missesMessage("a notice for an earlier process counts", "notice.to() != self.incarnation()", "false"),
                new Mutation(
                        "any log is the same",
                        "an instance with another log misses a message",
                        Mutant.of(
                                Waivers.class,
                                "!log.equals(peer.waivers.get(topic))",
                                "!peer.waivers.containsKey(topic)")));
    }

    private static Mutation missesMessage(String rule, String code, String replacement) {
        return new Mutation(rule, "a subscriber misses a message", Mutant.of(Waivers.class, code, replacement));
    }
}
