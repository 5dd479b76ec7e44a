package io.coordination.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.Instances;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.PublishOptions;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Instances report the state of their connections to each other, in virtual time. */
class ConnectionsTests {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Instances instances = new Instances();
    private final StateManagers managers = StateManagers.builder()
            .timeSource(instances.time)
            .scheduler(instances.time)
            .workers(Runnable::run)
            .build();

    private record Member(Instance instance, ConnectionStateSynchronizer connections, List<DeadLetter> deadLetters) {

        List<String> statuses() {
            return connections.connections().stream()
                    .map(connection -> connection.owner().nodeId() + " " + connection.name() + " " + connection.state()
                            + (connection.isSuspected() ? "?" : ""))
                    .toList();
        }
    }

    private Member start(String node) {
        List<DeadLetter> deadLetters = new ArrayList<>();
        Instance instance = instances.create(node, builder -> builder.deadLetters(deadLetters::add));
        ConnectionStateSynchronizer connections = new ConnectionsBuilder(instance.self, instance.synchronizer, managers)
                .channel(instance.endpoint)
                .timeSource(instances.time)
                .scheduler(instances.time)
                .workers(task -> instances.time.at(instances.time.now().nanos(), task))
                .build();
        connections.start();
        instance.start();
        instances.advance(SECOND.multipliedBy(3));
        return new Member(instance, connections, deadLetters);
    }

    @Test
    void allInstancesSeeAllConnectionStates() throws InterruptedException {
        Member first = start("one");
        Member second = start("two");
        AtomicStateManager<ConnectionState, Void> bank = first.connections.register("bank");
        bank.transitionTo(ConnectionState.CONNECTING);
        bank.transitionTo(ConnectionState.CONNECTED);
        instances.advance(SECOND);

        assertThat(bank.transitionTo(ConnectionState.CONNECTING).status()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(first.statuses())
                .containsExactly("one bank CONNECTED", "one instances CONNECTED", "two instances CONNECTED");
        assertThat(second.statuses())
                .containsExactly("two instances CONNECTED", "one bank CONNECTED", "one instances CONNECTED");
        assertThat(second.connections.connections().get(1)).satisfies(status -> {
            assertThat(status.version()).isEqualTo(2);
            assertThat(status.age()).isBetween(Duration.ofMillis(900), SECOND);
        });
        assertThat(start("three").statuses()).contains("one bank CONNECTED", "two instances CONNECTED");
    }

    @Test
    void partitionedInstanceIsSuspectedAndCatchesUp() throws InterruptedException {
        Member first = start("one");
        Member second = start("two");
        AtomicStateManager<ConnectionState, Void> bank = first.connections.register("bank");
        bank.transitionTo(ConnectionState.CONNECTING);
        instances.advance(SECOND);
        List<String> changes = new ArrayList<>();
        Object unused = second.connections.watch(status -> changes.add(status.name() + " " + status.state()));

        instances.links.cut("one", "two");
        bank.transitionTo(ConnectionState.CONNECTED);
        bank.transitionTo(ConnectionState.RECONNECTING);
        instances.advance(SECOND);
        assertThat(second.statuses())
                .containsExactly("two instances RECONNECTING", "one bank CONNECTING?", "one instances CONNECTED?");

        instances.links.restore("one", "two");
        instances.advance(SECOND.multipliedBy(5));
        assertThat(second.statuses())
                .containsExactly("two instances CONNECTED", "one bank RECONNECTING", "one instances CONNECTED");
        assertThat(changes).endsWith("instances CONNECTED").contains("bank RECONNECTING");
    }

    @Test
    void closeIsAnnouncedAndMalformedReportBecomesDeadLetter() {
        Member first = start("one");
        Member second = start("two");
        Object unused = first.instance.synchronizer.publish(
                PublishedConnections.TOPIC,
                "nonsense",
                PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        first.connections.register("bank");

        first.connections.close();
        instances.advance(Duration.ofMinutes(1));

        assertThat(second.statuses()).contains("one bank CLOSED", "one instances CLOSED");
        assertThat(second.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.topic()).isEqualTo(PublishedConnections.TOPIC);
            assertThat(letter.id().sender()).isEqualTo(first.instance.self);
            assertThat(letter.payload().bytes()).asString().isEqualTo("nonsense");
            assertThat(letter.cause()).isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void goneInstancesAreHiddenAndMakeRoomForNewOnes() {
        List<String> present = new ArrayList<>(List.of("first"));
        List<String> reported = new ArrayList<>();
        KnownConnections known = new KnownConnections("self", new KnownConnections.Callbacks() {
            @Override
            public void received(KnownConnections.ReceivedReport received) {
                reported.add(received.report().owner().nodeId());
            }

            @Override
            public void publish(Report report) {}

            @Override
            public List<String> otherInstances() {
                return present;
            }
        });
        List<String> nodes = new ArrayList<>(List.of("self", "first"));
        IntStream.range(0, 600).forEach(number -> nodes.add("gone " + number));

        for (int i = 0; i < nodes.size(); i++) {
            known.receive(new Report(new ProcessId(nodes.get(i), 1), "bank", 1, ConnectionState.CONNECTED), i);
        }

        assertThat(reported).isEqualTo(nodes);
        present.addAll(List.of("gone 0", "gone 599"));
        assertThat(known.getReports())
                .extracting(each -> each.report().owner().nodeId())
                .containsExactly("first", "gone 599", "self");
    }

    @Test
    void duplicateAndInvalidNamesAreRejected() {
        Member first = start("one");
        first.connections.register("bank");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> first.connections.register("bank"))
                .withMessageContaining("\"bank\" already");
        assertThatIllegalArgumentException().isThrownBy(() -> first.connections.register("two\nlines"));
    }

    @Test
    void reportsSurviveRoundTrip() {
        Report report = new Report(new ProcessId("node 1", 17), "bank of 2", 3, ConnectionState.FAILED);
        assertThat(Report.parse(report.toText())).isEqualTo(report);
        // The format of version 1, which must never change
        assertThat(report.toText()).isEqualTo("17 3 FAILED 6 node 1bank of 2");
        assertThat(PublishedConnections.TOPIC).isEqualTo("coordination.connections");
        assertThatIllegalArgumentException().isThrownBy(() -> Report.parse("1 2 CONNECTED 99 short"));
    }

    @Test
    void onlyReopeningAnOpenOrClosedConnectionIsRefused() throws InterruptedException {
        for (ConnectionState from : ConnectionState.values()) {
            for (ConnectionState to : EnumSet.complementOf(EnumSet.of(from))) {
                AtomicStateManager<ConnectionState, Void> feed =
                        managers.start(ConnectionState.definition("feed"), from + " to " + to);
                feed.transitionTo(from).orThrow();
                boolean isRefused = from == ConnectionState.CLOSED
                        || (from == ConnectionState.CONNECTED && to == ConnectionState.CONNECTING);

                assertThat(feed.transitionTo(to).isDone()).as(feed.name()).isEqualTo(!isRefused);
            }
        }
    }

    @Test
    void repeatedStateIsNeitherAFailureNorAChange() throws InterruptedException {
        AtomicStateManager<ConnectionState, Void> feed = managers.start(ConnectionState.definition("feed"));
        List<ConnectionState> changes = new ArrayList<>();
        feed.watch((before, state) -> changes.add(state));
        for (ConnectionState state : ConnectionState.values()) {
            feed.transitionTo(state).orThrow();

            assertThat(feed.transitionTo(state).orThrow().isDone())
                    .as("%s again", state)
                    .isFalse();
        }
        assertThat(changes).containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(ConnectionState.DISCONNECTED)));
    }
}
