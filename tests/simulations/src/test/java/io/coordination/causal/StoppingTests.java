package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.Mutant;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests graceful stops in situations that {@link RestartWalk} does not cover. */
class StoppingTests {

    private final Instances all = new Instances();

    private void stop(Instance instance) {
        instance.synchronizer.close();
        all.pass(Duration.ofMillis(2));
        all.links.shutDown(instance.end);
    }

    @Test
    void aPublisherDoesNotWaitForAStoppedInstanceWhenItCloses() {
        Instance publisher = all.start("publisher");
        stop(all.start("stopped", Instances.withInbox()));
        publisher.publish("topic", "text");
        publisher.synchronizer.close();
        assertThat(publisher.news).isEmpty();
    }

    @Test
    void aKilledInstanceIsStillReported() {
        Instance closing = all.start("closing");
        Instance staying = all.start("staying");
        all.start("killed", Instances.withInbox()).crash();
        closing.publish("topic", "text");
        all.settle();
        closing.synchronizer.close();
        all.pass(all.settings.patience().plusSeconds(2));
        assertThat(closing.news).containsExactly("left early");
        assertThat(staying.news).contains("killed/1 left: SILENT");
    }

    @Test
    void aDeliveryIsReportedAlthoughTheHandlersHaveStopped() {
        assertThat(undeliveredAtAFinishingInstance()).isZero();
        assertThat(Mutant.of(Deliveries.class, "digests.sendSoon(now);", "")
                        .run(StoppingTests::undeliveredAtAFinishingInstance))
                .isOne();
    }

    private static long undeliveredAtAFinishingInstance() {
        Instances all = new Instances();
        Instance publisher = all.start("publisher");
        Instance finishing = all.start("finishing", Subscriber.of("topic", String.class, message -> {}));
        Object unused = finishing.synchronizer.finish();
        publisher.publish("topic", "text");
        all.settle();
        return publisher.synchronizer.status().members().stream()
                .mapToLong(MemberProgress::undelivered)
                .sum();
    }

    /**
     * An instance that starts after the stop does not know the stopped instance, so the older instance reports on its
     * behalf.
     */
    @ParameterizedTest
    @CsvSource({"old,1", "old,30000", "new,1", "new,30000"})
    void messagesForAStoppedInstanceNeverTakeThePublishersRoom(String node, int bytes) {
        all.settings = MessageSettings.defaults().withWindow(8).withUnhandledBytes(500_000);
        Instance old = all.start("old");
        stop(all.start("stopped", Instances.withInbox()));
        Instance publisher = node.equals("old") ? old : all.start(node);
        for (int i = 0; i < 80; i++) {
            assertThat(publisher.synchronizer.tryPublish("topic", "x".repeat(bytes)))
                    .as("message %d", i)
                    .isTrue();
            all.pass(Duration.ofMillis(250));
        }
        assertThat(old.news).containsExactly("stopped/1 left: GOODBYE");
    }

    @Test
    void anInstanceThatStartsAfterTheStopGetsItsConfirmations() {
        all.start("old");
        stop(all.start("stopped", Instances.withInbox()));
        CompletableFuture<MessageId> handled = all.start("new").publishUntil(Guarantee.HANDLED, "topic", "text");
        all.settle();
        assertThat(handled).isCompleted();
    }

    @Test
    void noticesKeepTheirBytes() throws MalformedMessageException {
        Map<String, StopNotice> notices =
                Map.of("06", new StopNotice.Stopped(), "0702ac02", new StopNotice.HandledByRunning(2, 300));
        for (var each : notices.entrySet()) {
            assertThat(each.getValue().write().bytes()).asHexString().isEqualToIgnoringCase(each.getKey());
            assertThat(StopNotice.read(each.getValue().write())).isEqualTo(each.getValue());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "05", "08", "0600", "0702", "07020300"})
    void malformedNoticesAreRefused(String hex) {
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> StopNotice.read(Body.of(HexFormat.of().parseHex(hex))));
    }
}
