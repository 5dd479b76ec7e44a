package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.InvalidDefinitionException;
import io.coordination.state.SharedStateException;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateDefinitionBuilder;
import io.coordination.state.StateListener;
import io.coordination.state.StateManagers;
import io.coordination.state.StateObserver;
import io.coordination.state.StoredState;
import io.coordination.state.TransitionBuilder;
import io.coordination.state.TransitionContext;
import io.coordination.state.TransitionFailedException;
import io.coordination.state.TransitionRecord;
import io.coordination.state.TransitionResult;
import io.coordination.state.TransitionStatus;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the state machine API with orders that are paid, issued or cancelled. */
class StateMachinesTests {

    private enum Order {
        RESERVED,
        PAID,
        ISSUED,
        CANCELLED
    }

    private enum Event {
        PAY,
        ISSUE,
        REMIND,
        CANCEL
    }

    private final VirtualTime time = new VirtualTime();
    private final List<String> log = new ArrayList<>();
    private boolean isCardValid = true;
    private final StateDefinition<Order, Event> definition = define(StateDefinition.named("order"));
    private final StateManagers managers = StateManagers.builder()
            .timeSource(time)
            .scheduler(time)
            .workers(Runnable::run)
            .observer(new RecordingObserver())
            .mostWaiting(10)
            .waitAtMost(Duration.ofSeconds(1))
            .history(10)
            .build();

    private StateDefinition<Order, Event> define(StateDefinitionBuilder<Order, Event> order) {
        TransitionBuilder.Guard<Order, Event> cardIsValid = context -> isCardValid;
        TransitionBuilder.Work<Order, Event> charge = this::charge;
        return order.initial(Order.RESERVED)
                .ends(Order.ISSUED, Order.CANCELLED)
                .transition(
                        Order.RESERVED,
                        Order.PAID,
                        pay -> pay.on(Event.PAY)
                                .when("the card is valid", cardIsValid)
                                .then("charge", charge, context -> log.add("refund"))
                                .then("notify the bank", context -> log.add("notified"))
                                .within(Duration.ofSeconds(5))
                                .recover(Duration.ofMinutes(1), context -> log.add("check the account")))
                .transition(Order.PAID, Order.ISSUED)
                .internal(Order.RESERVED, remind -> remind.on(Event.REMIND).repeatable())
                .transitionFromAny(Order.CANCELLED, cancel -> cancel.on(Event.CANCEL), Order.PAID)
                .build();
    }

    private void charge(TransitionContext<Order, Event> context) {
        context.onRollback(undo -> log.add("not started"));
        log.add(context.from() + " to " + context.to() + " by " + context.event());
    }

    @AfterEach
    void close() {
        managers.close();
    }

    @Test
    void transitionRunsItsActions() throws InterruptedException {
        AtomicStateManager<Order, Event> order = managers.start(definition);
        StateListener<Order> listener = (before, now) -> log.add(before + " became " + now);
        AtomicStateManager.Subscription subscription = order.watch(listener);
        assertThat(order.canFire(Event.PAY)).isTrue();

        TransitionResult<Order> paid = order.fire(Event.PAY).orThrow();
        subscription.close();

        assertThat(paid.isDone()).isTrue();
        assertThat(paid)
                .isEqualTo(new TransitionResult<>(
                        paid.status(), paid.from(), paid.to(), paid.version(), paid.cause(), paid.rollbackFailures()));
        assertThat(log)
                .containsExactly(
                        "began order",
                        "RESERVED to PAID by PAY",
                        "notified",
                        "ended order: COMMITTED",
                        "RESERVED became PAID");
        assertThat(order.fireAsync(Event.REMIND).join().status()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(order.transitionTo(Order.ISSUED).status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(order.transitionToAsync(Order.CANCELLED).join().isDone()).isFalse();
        assertThat(order.state()).isEqualTo(Order.ISSUED);
        assertThat(order.version()).isEqualTo(2);
        assertThat(order.waiting()).isZero();
        TransitionRecord<Order> record = order.history().get(0);
        assertThat(record)
                .isEqualTo(new TransitionRecord<>(
                        record.number(),
                        record.status(),
                        record.from(),
                        record.to(),
                        record.event(),
                        record.version(),
                        record.at(),
                        record.took(),
                        record.cause()));
    }

    @Test
    void orThrowFailsForRejectedTransition() throws InterruptedException {
        isCardValid = false;
        AtomicStateManager<Order, Event> order = managers.start(definition, "order 17");
        try {
            order.fire(Event.PAY).orThrow();
            throw new AssertionError("Expected the transition to fail because the card is not valid.");
        } catch (TransitionFailedException failure) {
            assertThat(failure.result().status()).isEqualTo(TransitionStatus.GUARD_REJECTED);
        }
        assertThat(order.name()).isEqualTo("order 17");
        assertThat(managers.resume(order.definition(), "order 18", Order.PAID, 4)
                        .version())
                .isEqualTo(4);
    }

    @Test
    void definitionsDescribeThemselves() {
        assertThat(definition.name()).isEqualTo("order");
        assertThat(definition.initial()).isEqualTo(Order.RESERVED);
        assertThat(definition.states()).contains(Order.values());
        assertThat(definition.ends()).containsExactly(Order.ISSUED, Order.CANCELLED);
        assertThat(definition.toMermaid()).startsWith("stateDiagram");
        assertThatExceptionOfType(InvalidDefinitionException.class)
                .isThrownBy(() -> StateDefinition.named("nothing").build())
                .satisfies(invalid -> assertThat(invalid.problems()).isNotEmpty());
        assertThat(List.of(TransitionStatus.values()))
                .contains(
                        TransitionStatus.INTERNAL,
                        TransitionStatus.GUARD_ERROR,
                        TransitionStatus.ACTION_FAILED,
                        TransitionStatus.TIMED_OUT,
                        TransitionStatus.CONFLICT,
                        TransitionStatus.FENCED,
                        TransitionStatus.UNKNOWN,
                        TransitionStatus.REJECTED,
                        TransitionStatus.DEFERRED);
    }

    @Test
    void severalInstancesShareOneState() throws Exception {
        MapStore store = new MapStore();
        SharedStates local = new SharedStates(managers, store);
        StateManagers.Builder defaultBuilder = StateManagers.builder();
        try (StateManagers second = StateManagers.create();
                StateManagers third = defaultBuilder.build();
                DistributedLockManager locks = DistributedLockManager.inThisJvm();
                Lease lease = locks.acquire(Resource.of("order", "17"))) {
            SharedStates remote = new SharedStates(second, store);

            assertThat(new SharedStates(third, store).of(definition, "17").state())
                    .isEqualTo(Order.RESERVED);
            assertThat(local.of(definition, "17").fire(Event.PAY).isDone()).isTrue();
            assertThat(remote.of(definition, "17", lease)
                            .transitionTo(Order.ISSUED)
                            .isDone())
                    .isTrue();
        }
        StoredState stored = store.load("order", "17");
        assertThat(stored.state()).isEqualTo("ISSUED");
        assertThat(stored)
                .isEqualTo(new StoredState(
                        stored.state(),
                        stored.version(),
                        stored.token(),
                        stored.transition(),
                        stored.stamp(),
                        stored.definition(),
                        stored.pending()));
        assertThat(store.pending)
                .isNotEmpty()
                .allSatisfy(pending ->
                        assertThat(pending).isEqualTo(new StoredState.Pending(pending.to(), pending.left())));

        store.isUnavailable = true;
        try {
            local.of(definition, "17");
            throw new AssertionError("Expected a failure because the store is unavailable.");
        } catch (SharedStateException failure) {
            assertThat(failure).hasMessageContaining("17");
        }
    }

    private static final class MapStore implements SharedStateStore {

        private final Map<String, StoredState> states = new HashMap<>();
        private final List<StoredState.Pending> pending = new ArrayList<>();
        private boolean isUnavailable;

        @Override
        public StoredState load(String machine, String key) throws Exception {
            if (isUnavailable) {
                throw new java.io.IOException("The store is unreachable.");
            }
            return states.get(machine + key);
        }

        @Override
        public boolean replace(String machine, String key, String expected, StoredState next) {
            StoredState stored = states.get(machine + key);
            if (!expected.equals(stored == null ? "" : stored.stamp())) {
                return false;
            }
            if (next.pending() != null) {
                pending.add(next.pending());
            }
            states.put(machine + key, next);
            return true;
        }
    }

    private final class RecordingObserver implements StateObserver {

        @Override
        public void began(AtomicStateManager<?, ?> manager) {
            log.add("began " + manager.name());
        }

        @Override
        public void ended(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
            log.add("ended " + manager.name() + ": " + transition.status());
        }

        @Override
        public void notUndone(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition, Throwable failure) {
            log.add("not undone: " + failure);
        }

        @Override
        public void listenerFailed(AtomicStateManager<?, ?> manager, Throwable failure) {
            log.add("a listener failed: " + failure);
        }
    }
}
