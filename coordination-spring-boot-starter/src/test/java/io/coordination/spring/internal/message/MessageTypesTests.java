package io.coordination.spring.internal.message;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageType;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.internal.TypeNames;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.spring.internal.message.Deployments.Calls;
import io.coordination.spring.internal.message.Deployments.Instance;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Tests which listeners get a message of a durable topic, when the versions of the application have other types. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class MessageTypesTests {

    private static final String DURABLE = "coordination.messages.topics.orders.publish=durable";

    @RegisterExtension
    final Deployments deployments = new Deployments();

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    @RegisterExtension
    final Deployments followers = new Deployments(pool);

    record Placed(String order, int cents) {}

    record Cancelled(String order, String reason) {}

    record Paid(String order, int cents) {}

    record Shipping(Calls calls) {

        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        void on(Placed placed) {
            calls.add(placed);
        }
    }

    record Refunds(Calls calls) {

        @CausalListener(topic = "orders", name = "refunds", oncePerApplication = true)
        void on(Cancelled cancelled) {
            calls.add(cancelled);
        }
    }

    /** Waits until the listener has handled or skipped all messages. */
    private void awaitIdle(Instance instance, String listener) {
        eventually(() -> assertThat(
                        deployments.jdbc.queryForList("select id from coordination_outbox_log where log_position = 0"))
                .isEmpty());
        eventually(() -> assertThat(instance.bean(DurableListeners.class).backlogs())
                .filteredOn(backlog -> backlog.listener().equals(listener))
                .extracting(ListenerBacklog::messages)
                .containsExactly(0L));
        assertThat(instance.deadLetters()).isEmpty();
    }

    @Test
    void oldListenerSkipsATypeThatANewVersionListensTo() {
        deployments.start(List.of(Shipping.class, Refunds.class)).stop();
        Instance old = deployments.start(List.of(Shipping.class));

        old.publish("orders", new Cancelled("1", "late"));
        old.publish("orders", new Placed("2", 700));

        awaitIdle(old, "shipping");
        assertThat(deployments.calls).containsExactly(new Placed("2", 700));
    }

    @Test
    void typeWithoutListenerIsSkipped(CapturedOutput output) {
        Instance instance = deployments.start(List.of(Shipping.class));
        instance.publish("orders", new Paid("2", 700));
        awaitIdle(instance, "shipping");

        assertThat(deployments.calls).isEmpty();
        assertThat(output).contains("declares the type Paid, so its messages are skipped");
    }

    @Test
    void onlyAMessageOfRelease07IsKeptForAListenerThatMayHaveReadIt() {
        registerShippingAsRelease07();
        publishAsRelease07(new Paid("old", 700));

        Instance instance = deployments.start(List.of(Shipping.class), "coordination.messages.unreadable-timeout=1ms");
        instance.publish("orders", new Paid("new", 700));
        instance.publish("orders", new Placed("last", 700));

        eventually(() -> assertThat(instance.bean(DurableListeners.class).backlogs())
                .extracting(ListenerBacklog::messages)
                .containsExactly(0L));
        eventually(() -> assertThat(deployments.calls).containsExactly(new Placed("last", 700)));
        assertThat(instance.bean(DurableListeners.class).deadLetters("shipping", 10))
                .singleElement()
                .satisfies(letter -> assertThat(letter.error()).contains("@MessageType(formerNames = \"Paid\")"));
    }

    @Test
    void listenerThatHadStrictTypesSkipsOldMessagesAlsoWithoutTheProperty() {
        registerShippingAsRelease07();
        deployments.start(List.of(Shipping.class), "coordination.defaults=v2").stop();
        publishAsRelease07(new Paid("old", 700));

        Instance instance = deployments.start(List.of(Shipping.class));
        awaitIdle(instance, "shipping");

        assertThat(deployments.calls).isEmpty();
    }

    private void registerShippingAsRelease07() {
        deployments.start(List.of(Shipping.class)).stop();
        assertThat(deployments.jdbc.update("delete from coordination_outbox_cursor where node = ',strict'"))
                .isOne();
    }

    private void publishAsRelease07(Paid payload) {
        Instance publisher = deployments.start(List.of());
        publisher.publish("orders", payload);
        publisher.stop();
        assertThat(deployments.jdbc.update(
                        "update coordination_outbox_log set headers = ?",
                        Headers.of(Map.of(TypeNames.HEADER, "Paid")).toBase64()))
                .isOne();
    }

    record Renamed(Calls calls) {

        record OrderPlaced(String order, int cents) {}

        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        void on(OrderPlaced placed) {
            calls.add(placed);
        }
    }

    record RenamedWithFormerName(Calls calls) {

        @MessageType(formerNames = "Placed")
        record OrderPlaced(String order, int cents) {}

        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        void on(OrderPlaced placed) {
            calls.add(placed);
        }
    }

    @Test
    void renamedClassWaitsForItsFormerNameAndThenWorksInBothDirections(CapturedOutput output) {
        deployments.start(List.of(Shipping.class)).stop();
        Instance forgetful = deployments.start(List.of(Renamed.class));
        forgetful.publish("orders", new Placed("1", 700));
        eventually(() -> assertThat(output).contains("shipping is stuck", "@MessageType(formerNames = \"Placed\")"));
        forgetful.stop();

        Instance corrected = deployments.start(List.of(RenamedWithFormerName.class));
        awaitIdle(corrected, "shipping");
        corrected.stop();
        Instance old = deployments.start(List.of(Shipping.class));
        old.publish("orders", new RenamedWithFormerName.OrderPlaced("2", 700));

        awaitIdle(old, "shipping");
        assertThat(deployments.calls)
                .containsExactly(new RenamedWithFormerName.OrderPlaced("1", 700), new Placed("2", 700));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Delivered.class))
    interface Event {}

    record Delivered(String order) implements Event {}

    record Everything(Calls calls) {

        @CausalListener("news")
        void supertype(Event event) {
            calls.add("supertype", event);
        }

        @CausalListener("news")
        void sameFields(Paid paid) {
            calls.add("same fields", paid);
        }

        @CausalListener("news")
        void exact(Placed placed) {
            calls.add("exact", placed);
        }

        @CausalListener("news")
        void list(List<Placed> placed) {
            calls.add("list", placed);
        }

        @CausalListener("news")
        void text(String json) {
            calls.add("text");
        }
    }

    @Test
    void listenersOfAnOrdinaryTopicAreSelectedByName() {
        Instance instance = deployments.start(List.of(Everything.class));
        Placed placed = new Placed("1", 700);

        for (Object payload : List.of(placed, new Delivered("1"), List.of(placed))) {
            instance.bean(CrossInstanceSynchronizer.class)
                    .publish("news", payload, PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                    .toCompletableFuture()
                    .join();
        }

        assertThat(deployments.calls)
                .containsExactlyInAnyOrder(
                        List.of("exact", placed),
                        List.of("supertype", new Delivered("1")),
                        List.of("list", List.of(placed)),
                        "text",
                        "text",
                        "text");
    }

    @Test
    void publisherWithoutTheSettingFollowsTheListeners() {
        deployments.start(List.of(Shipping.class)).stop();

        publishCommittedAndRolledBack(startFollower());

        awaitIdle(deployments.start(List.of(Shipping.class)), "shipping");
        assertThat(deployments.calls).containsExactly(new Placed("committed", 700));
    }

    /** Its transactions occupy its whole pool, so a publisher must not need a second connection. */
    private Instance startFollower() {
        pool.setDataSource(deployments.jdbc.getDataSource());
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(5_000);
        return followers.start(List.of(), "coordination.node-id=web");
    }

    private static void publishCommittedAndRolledBack(Instance instance) {
        instance.transaction().executeWithoutResult(status -> {
            instance.publish("orders", new Placed("rolled back", 700));
            status.setRollbackOnly();
        });
        instance.transaction().executeWithoutResult(status -> instance.publish("orders", new Placed("committed", 700)));
        instance.stop();
    }

    @Test
    @Tag("system")
    void runningPublisherFollowsATopicThatBecomesDurable() {
        Instance follower = startFollower();
        deployments.start(List.of(Shipping.class)).stop();
        eventually(() -> {
            follower.transaction()
                    .executeWithoutResult(status -> follower.publish("orders", new Cancelled("probe", "")));
            assertThat(deployments.jdbc.queryForList("select id from coordination_outbox_log"))
                    .isNotEmpty();
        });

        publishCommittedAndRolledBack(follower);

        awaitIdle(deployments.start(List.of(Shipping.class)), "shipping");
        assertThat(deployments.calls).containsExactly(new Placed("committed", 700));
    }

    @Test
    void retiringItsListenersMakesAFollowedTopicOrdinaryAgain() {
        deployments.start(List.of(Shipping.class)).stop();
        Instance follower = deployments.start(List.of());
        eventually(() -> assertThat(follower.bean(DurableListeners.class).retire("orders", "shipping"))
                .isTrue());
        follower.stop();

        deployments.start(List.of()).publish("orders", new Placed("1", 700));

        assertThat(deployments.jdbc.queryForList("select id from coordination_outbox_log"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"coordination_outbox", "coordination_outbox_log", "coordination_outbox_dead_letter"})
    void tableWithoutHeadersFailsTheStartUntilItIsUpdated(String table) {
        deployments.start(List.of(), DURABLE).stop();
        deployments.jdbc.execute("alter table " + table + " drop column headers");

        assertThatThrownBy(
                        () -> deployments.start(List.of(Shipping.class), "coordination.jdbc.initialize-schema=never"))
                .rootCause()
                .hasMessageContainingAll(table, "lacks a column");

        Instance instance = deployments.start(List.of(Shipping.class));
        instance.publish("orders", new Placed("1", 700));
        awaitIdle(instance, "shipping");
        assertThat(deployments.calls).containsExactly(new Placed("1", 700));
    }
}
