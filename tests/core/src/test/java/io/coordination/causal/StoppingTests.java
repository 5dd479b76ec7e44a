package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests graceful stops in situations that the randomized {@link RestartWalk} simulation does not cover. */
class StoppingTests {

    private final Instances cluster = new Instances();

    private void stop(Instance instance) {
        instance.synchronizer.close();
        cluster.advance(Duration.ofMillis(2));
        cluster.links.shutDown(instance.endpoint);
    }

    @Test
    void closingPublisherDoesNotWaitForAStoppedInstance() {
        Instance publisher = cluster.start("publisher");
        stop(cluster.start("stopped", Instances.subscriberWithInbox()));
        publisher.publish("topic", "text");
        publisher.synchronizer.close();
        assertThat(publisher.events).isEmpty();
    }

    @Test
    void killedInstanceIsStillReported() {
        Instance closing = cluster.start("closing");
        Instance staying = cluster.start("staying");
        cluster.start("killed", Instances.subscriberWithInbox()).crash();
        closing.publish("topic", "text");
        cluster.settle();
        closing.synchronizer.close();
        cluster.advance(cluster.settings.patience().plusSeconds(2));
        assertThat(closing.events).containsExactly("left early");
        assertThat(staying.events).contains("killed/1 left: SILENT");
    }

    @Test
    @Timeout(60)
    void closingPublisherDoesNotWaitForAnInstanceThatWasKilledLongAgo() {
        cluster.settings = cluster.settings.withPatience(Duration.ofDays(1));
        Instance closing = cluster.create("closing", builder -> builder.farewell(Duration.ofMinutes(2)));
        closing.start();
        cluster.awaitJoin();
        cluster.start("killed").crash();
        cluster.advance(Duration.ofMinutes(3));
        closing.publish("topic", "text");
        Object unused = closing.synchronizer.finish();
        cluster.settle();

        closing.synchronizer.close();

        assertThat(closing.events).containsExactly("left early");
    }

    /** The test asks the queue, because {@code close} would wait in real time. */
    @Test
    void closingPublisherWaitsForAWorkerThatOnlyAVoterReaches() {
        cluster.start("voter");
        Instance closing = cluster.createWorker("closing", builder -> builder);
        closing.start();
        cluster.createWorker("far", builder -> builder).start();
        cluster.awaitJoin();
        cluster.links.cut("voter", "far");
        closing.publish("topic", "text");
        cluster.settle();

        var queue = assertThat(closing.synchronizer).extracting("publications", type(PublicationQueue.class));
        queue.returns(true, publications -> publications.isAwaitingDelivery(Long.MAX_VALUE));
        cluster.links.restore("voter", "far");
        cluster.advance(Duration.ofSeconds(10));
        queue.returns(false, publications -> publications.isAwaitingDelivery(Long.MAX_VALUE));
    }

    @Test
    void deliveryIsReportedAfterHandlersHaveStopped() {
        assertThat(countUndeliveredAfterFinish()).isZero();
        assertThat(Mutant.of(DeliveryTracker.class, "digests.sendSoon(now);", "")
                        .run(StoppingTests::countUndeliveredAfterFinish))
                .isOne();
    }

    private static long countUndeliveredAfterFinish() {
        Instances cluster = new Instances();
        Instance publisher = cluster.start("publisher");
        Instance finishing = cluster.start("finishing", Subscriber.of("topic", String.class, message -> {}));
        Object unused = finishing.synchronizer.finish();
        publisher.publish("topic", "text");
        cluster.settle();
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
    void messagesForAStoppedInstanceDoNotBlockPublishers(String node, int bytes) {
        cluster.settings = MessageSettings.defaults().withWindow(8).withUnhandledBytes(500_000);
        Instance old = cluster.start("old");
        stop(cluster.start("stopped", Instances.subscriberWithInbox()));
        Instance publisher = node.equals("old") ? old : cluster.start(node);
        for (int i = 0; i < 80; i++) {
            assertThat(publisher.synchronizer.tryPublish("topic", "x".repeat(bytes)))
                    .as("message %d", i)
                    .isTrue();
            cluster.advance(Duration.ofMillis(250));
        }
        assertThat(old.events).containsExactly("stopped/1 left: GOODBYE");
    }

    @Test
    void instanceStartedAfterTheStopGetsConfirmations() {
        cluster.start("old");
        stop(cluster.start("stopped", Instances.subscriberWithInbox()));
        CompletableFuture<MessageId> handled =
                cluster.start("new").publishWithGuarantee(Guarantee.HANDLED, "topic", "text");
        cluster.settle();
        assertThat(handled).isCompleted();
    }

    @Test
    void stopNoticeEncodingIsStable() throws MalformedMessageException {
        Map<String, StopNotice> notices =
                Map.of("06", new StopNotice.Stopped(), "0702ac02", new StopNotice.HandledByRunning(2, 300));
        for (var entry : notices.entrySet()) {
            assertThat(entry.getValue().write().bytes()).asHexString().isEqualToIgnoringCase(entry.getKey());
            assertThat(StopNotice.read(entry.getValue().write())).isEqualTo(entry.getValue());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "05", "08", "0600", "0702", "07020300"})
    void malformedStopNoticesAreRejected(String hex) {
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> StopNotice.read(Body.of(HexFormat.of().parseHex(hex))));
    }
}
