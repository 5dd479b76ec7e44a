package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the turns of several handles of one entity, and its removal by another instance. */
@Timeout(60)
class EntityTests {

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final MemoryStateStore store = new MemoryStateStore();

    @AutoClose
    private final StateManagers managers = StateManagers.builder()
            .maximumWaiting(2)
            .waitAtMost(Duration.ofHours(1))
            .build();

    private final SharedStates here = new SharedStates(managers, store);
    private final SharedStates elsewhere = new SharedStates(managers, store);
    private final AtomicReference<TransitionBuilder.Work<String, String>> duringNextPayment =
            new AtomicReference<>(context -> {});
    private final StateDefinition<String, String> order = define(pay -> pay);

    private StateDefinition<String, String> define(UnaryOperator<TransitionBuilder<String, String>> payment) {
        return StateDefinition.<String, String>named("order")
                .initial("new")
                .transition("new", "open", open -> open.on("open"))
                .transition(
                        "open",
                        "paid",
                        pay -> payment.apply(pay.on("pay")
                                .then(
                                        "charge",
                                        context -> log.add("charge " + context.key()),
                                        context -> log.add("refund"))
                                .then(
                                        "interfere",
                                        context -> duringNextPayment
                                                .getAndSet(later -> {})
                                                .run(context))
                                .repeatable()))
                .transition("paid", "shipped", ship -> ship.on("ship"))
                .internal("open", note -> note.on("note").then("note", context -> log.add("note")))
                .build();
    }

    private AtomicStateManager<String, String> open(String key) throws InterruptedException {
        here.of(order, key).fire("open").orThrow();
        return here.of(order, key);
    }

    private static void awaitWaiting(AtomicStateManager<?, ?> handle, int count) {
        while (handle.waiting() < count) {
            Thread.yield();
        }
    }

    @Test
    void callersOfAllHandlesTakeTurnsUpToTheLimit() throws Exception {
        AtomicStateManager<String, String> first = open("1");
        CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
        CountDownLatch resume = new CountDownLatch(1);
        duringNextPayment.set(context -> {
            hasBegun.complete(true);
            resume.await();
        });
        var payment = first.fireAsync("pay");
        hasBegun.get();
        var secondPayment = here.of(order, "1").fireAsync("pay");
        awaitWaiting(first, 1);
        var shipment = here.of(order, "1").fireAsync("ship");
        awaitWaiting(first, 2);

        assertThat(here.of(order, "1").fire("ship").status()).isEqualTo(TransitionStatus.REJECTED);
        assertThat(open("2").state()).isEqualTo("open");
        resume.countDown();

        assertThat(List.of(payment.get(), secondPayment.get(), shipment.get()))
                .extracting(TransitionResult::status)
                .containsExactly(
                        TransitionStatus.COMMITTED, TransitionStatus.NOT_PERMITTED, TransitionStatus.COMMITTED);
        assertThat(log).containsExactly("charge 1");
    }

    @Test
    void entitiesWhoseActionsCallEachOtherDoNotWaitForEver() throws Exception {
        CountDownLatch bothRun = new CountDownLatch(2);
        StateDefinition<String, String> coupled = define(pay -> pay.then("call the other", context -> {
            bothRun.countDown();
            bothRun.await();
            here.of(order, context.key().equals("1") ? "2" : "1").fire("note");
        }));
        open("1");
        open("2");

        var payments = List.of(
                here.of(coupled, "1").fireAsync("pay"), here.of(coupled, "2").fireAsync("pay"));

        assertThat(payments).allMatch(payment -> payment.join().isDone());
    }

    @Test
    void handleShowsTheStateAfterTheFollowUpThroughAnotherHandle() throws Exception {
        AtomicStateManager<String, String> handle = open("1");
        duringNextPayment.set(context -> here.of(order, "1").fire("ship"));

        assertThat(handle.fire("pay").to()).isEqualTo("paid");

        assertThat(handle.state()).isEqualTo("shipped");
    }

    @Test
    void deferredRemovalThatFailsLeavesTheResultOfTheTransition() throws Exception {
        AtomicStateManager<String, String> handle = open("1");
        var unused = handle.watch((from, to) -> {
            here.remove(order, "1");
            store.isUnavailable = true;
        });

        assertThat(handle.fire("pay").status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void waitForAFollowUpIsRefusedInsteadOfHanging() throws Exception {
        AtomicStateManager<String, String> handle = open("1");
        duringNextPayment.set(context -> here.of(order, "1")
                .fireAsync("ship")
                .thenApply(TransitionResult::status)
                .join());

        assertThat(handle.fire("pay").cause()).hasMessageContaining("must not wait for a request to its own entity");
    }

    @Test
    void requestOfARollbackRunsAndThatOfItsActionDoesNot() throws Exception {
        AtomicStateManager<String, String> handle = open("1");
        duringNextPayment.set(context -> {
            here.of(order, "1").fire("pay");
            context.onRollback(undone -> here.of(order, "1").fire("note"));
            throw new IllegalStateException("declined");
        });

        assertThat(handle.fire("pay").status()).isEqualTo(TransitionStatus.ACTION_FAILED);

        assertThat(log).containsExactly("charge 1", "refund", "note");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void transitionUnderWayFailsAfterARemoval(boolean isCreatedAgain, boolean isFromAnEarlierRelease) throws Exception {
        open("1");
        StoredState opened = Objects.requireNonNull(store.load("order", "1"));
        if (isFromAnEarlierRelease) {
            String id = "x" + opened.stamp().substring(1);
            store.replace(
                    "order", "1", opened.stamp(), new StoredState("open", 1, 0, id, id, opened.definition(), null));
        }
        duringNextPayment.set(context -> {
            elsewhere.remove(order, "1");
            if (isCreatedAgain) {
                elsewhere.of(order, "1").fire("open").orThrow();
            }
        });

        TransitionResult<String> result = here.of(order, "1").fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(result.cause()).hasMessage("order 1 has been removed.");
        assertThat(log).containsExactly("charge 1", "refund");
        assertThat(store.load("order", "1") != null).isEqualTo(isCreatedAgain);
    }

    @Test
    void oldHandleDoesNotBringARemovedEntityBack() throws Exception {
        AtomicStateManager<String, String> old = open("1");
        elsewhere.remove(order, "1");

        assertThat(old.fire("open").status()).isEqualTo(TransitionStatus.CONFLICT);

        assertThat(store.load("order", "1")).isNull();
    }

    @Test
    void removalWaitsForTheRecoveryOfAnotherInstance() throws Exception {
        StateDefinition<String, String> recovering = define(pay -> pay.recover(Duration.ofHours(1), context -> {}));
        open("1");
        duringNextPayment.set(context -> assertThatExceptionOfType(SharedStateException.class)
                .isThrownBy(() -> elsewhere.remove(recovering, "1"))
                .withMessageContaining("about to change order 1 to paid"));

        assertThat(here.of(recovering, "1").fire("pay").orThrow().to()).isEqualTo("paid");
    }

    @Test
    void storeWithoutRemovalSaysSo() throws Exception {
        open("1");
        SharedStates states = new SharedStates(managers, new SharedStateStore() {
            @Override
            public StoredState load(String machine, String key) {
                return store.load(machine, key);
            }

            @Override
            public boolean replace(String machine, String key, String expected, StoredState next) {
                return store.replace(machine, key, expected, next);
            }
        });

        assertThatExceptionOfType(SharedStateException.class)
                .isThrownBy(() -> states.remove(order, "1"))
                .withMessageContaining("Implement SharedStateStore.remove");
    }

    @Test
    void legacyStateNeedsNoTransitionIntoIt() throws Exception {
        StateDefinitionBuilder<String, Void> builder = StateDefinition.<String, Void>named("order")
                .initial("open")
                .transition("open", "cancelled")
                .transition("on hold", "reviewed");
        assertThatExceptionOfType(InvalidDefinitionException.class)
                .isThrownBy(builder::build)
                .withMessageContaining("declare it with legacyStates");

        StateDefinition<String, Void> definition =
                builder.legacyStates("on hold", "archived").build();

        assertThat(managers.resume(definition, "1", "on hold", 0)
                        .transitionTo("reviewed")
                        .isDone())
                .isTrue();
        assertThatExceptionOfType(TransitionFailedException.class)
                .isThrownBy(managers.resume(definition, "2", "archived", 0).transitionTo("open")::orThrow)
                .withMessageContaining("Check state() first");
    }
}
