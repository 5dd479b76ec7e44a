package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests two instances that change the same shared states. */
@Timeout(60)
class SharedStatesTests {

    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final MemoryStateStore store = new MemoryStateStore();
    private final StateManagers managers = StateManagers.create();
    private final SharedStates here = new SharedStates(managers, store);
    private final SharedStates there = new SharedStates(managers, store);

    @AfterEach
    void close() {
        managers.close();
    }

    /** Defines an order that is reserved and then paid or expired. The test customizes the payment transition. */
    private static StateDefinition<String, String> order(UnaryOperator<TransitionBuilder<String, String>> pay) {
        return StateDefinition.<String, String>named("order")
                .initial("reserved")
                .ends("expired", "issued")
                .transition("reserved", "paid", way -> pay.apply(way.on("pay")))
                .transition("reserved", "expired", way -> way.on("expire"))
                .transition("paid", "issued", way -> way.on("issue"))
                .build();
    }

    private TransitionBuilder<String, String> charges(TransitionBuilder<String, String> way) {
        return way.then("charge", context -> log.add("charge"), context -> log.add("refund"));
    }

    @Test
    void ofOneWhoPaysAndOneWhoLetsItExpireTheFirstDecides() throws Exception {
        AtomicStateManager<String, String> pays = here.of(order(way -> way), "17");
        AtomicStateManager<String, String> expires = there.of(order(way -> way), "17");

        assertThat(pays.fire("pay").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(expires.fire("expire").status()).isEqualTo(TransitionStatus.NOT_PERMITTED);

        assertThat(expires.state()).isEqualTo("paid");
        assertThat(there.of(order(way -> way), "17").version()).isEqualTo(1);
        assertThat(there.of(order(way -> way), "18").state()).isEqualTo("reserved");
    }

    @Test
    void whoComesSecondHasItsActionsUndone() throws Exception {
        AtomicStateManager<String, String> pays = here.of(order(this::charges), "17");
        assertThat(there.of(order(way -> way), "17").fire("expire").isDone()).isTrue();

        TransitionResult<String> result = pays.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(log).containsExactly("charge", "refund");
        assertThat(pays.state()).isEqualTo("expired");
    }

    @Test
    void whatIsRepeatableIsDoneAgainFromTheStateThatIsThere() throws Exception {
        StateDefinition<String, String> counter = StateDefinition.<String, String>named("counter")
                .initial("even")
                .transition(
                        "even",
                        "odd",
                        way -> way.on("count")
                                .then("look", context -> log.add(context.from()))
                                .repeatable())
                .transition(
                        "odd",
                        "even",
                        way -> way.on("count")
                                .then("look", context -> log.add(context.from()))
                                .repeatable())
                .build();
        AtomicStateManager<String, String> first = here.of(counter, "1");
        assertThat(there.of(counter, "1").fire("count").isDone()).isTrue();

        TransitionResult<String> second = first.fire("count");

        assertThat(second.status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(second.version()).isEqualTo(2);
        assertThat(log).containsExactly("even", "even", "odd");
    }

    @Test
    void aTransitionIsOneCallOfTheStore() throws Exception {
        AtomicStateManager<String, String> order = here.of(order(way -> way), "17");
        assertThat(store.loads).hasValue(1);

        order.fire("pay").orThrow();
        order.fire("issue").orThrow();

        assertThat(store.loads).hasValue(1);
        assertThat(store.writes).hasValue(2);
    }

    @Test
    void aChangeWhoseAnswerWasLostHasHappenedOnce() throws Exception {
        AtomicStateManager<String, String> order = here.of(order(this::charges), "17");
        store.answersToLose = 1;

        assertThat(order.fire("pay").status()).isEqualTo(TransitionStatus.COMMITTED);

        assertThat(log).containsExactly("charge");
        assertThat(there.of(order(this::charges), "17").version()).isEqualTo(1);
        assertThat(order.fire("issue").isDone()).isTrue();
    }

    @Test
    void inATransactionOfTheCallerAFailureIsTheCallersAndNothingIsRepeated() throws Exception {
        AtomicStateManager<String, String> order = here.of(order(this::charges), "17");
        store.transaction = new ArrayList<>();
        store.answersToLose = 1;

        assertThatIllegalStateException().isThrownBy(() -> order.fire("pay")).withMessage("the response was lost");

        assertThat(store.writes).hasValue(1);
        assertThat(log).containsExactly("charge", "refund");
        assertThat(order.history()).last().extracting(TransitionRecord::status).isEqualTo(TransitionStatus.REJECTED);
    }

    @Test
    void aChangeIsToldOnceItsTransactionIsCommittedAndForgottenIfItIsRolledBack() throws Exception {
        AtomicStateManager<String, String> order = here.of(order(way -> way), "17");
        Object unused = order.watch((before, now) -> log.add(before + " > " + now));
        List<Consumer<Boolean>> transaction = new ArrayList<>();
        store.transaction = transaction;
        order.fire("pay").orThrow();
        assertThat(log).isEmpty();

        store.transaction = null;
        store.clear();
        transaction.forEach(end -> end.accept(false));

        assertThat(log).isEmpty();

        List<Consumer<Boolean>> committed = new ArrayList<>();
        store.transaction = committed;
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(log).isEmpty();

        store.transaction = null;
        committed.forEach(end -> end.accept(true));

        assertThat(log).containsExactly("reserved > expired");
    }

    @Test
    void whatMayHaveHappenedIsNotUndone() throws Exception {
        AtomicStateManager<String, String> order =
                here.of(order(way -> charges(way).then("disconnect the store", context -> store.isAway = true)), "17");

        TransitionResult<String> result = order.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.UNKNOWN);
        assertThat(result.cause()).hasMessage("the store is unavailable");
        assertThat(log).containsExactly("charge");
        store.isAway = false;
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void whatTheStoreRefusesIsUndone() throws Exception {
        AtomicStateManager<String, String> order = here.of(order(this::charges), "17");
        store.refused = "paid";

        TransitionResult<String> result = order.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.REJECTED);
        assertThat(result.cause()).hasMessage("paid is refused");
        assertThat(log).containsExactly("charge", "refund");
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void guardsActionsAndWhatUndoesThemKnowWhichThingItIs() throws Exception {
        StateDefinition<String, String> order =
                order(way -> way.when("asked", context -> log.add("may " + context.key()))
                        .then(
                                "charge",
                                context -> log.add("charge " + context.key()),
                                context -> log.add("refund " + context.key()))
                        .then("print", context -> {
                            throw new IllegalStateException("no paper");
                        }));

        assertThat(here.of(order, "17").fire("pay").isDone()).isFalse();
        assertThat(managers.start(order, "order 18").fire("pay").isDone()).isFalse();

        assertThat(log)
                .containsExactly(
                        "may 17", "charge 17", "refund 17", "may order 18", "charge order 18", "refund order 18");
    }

    @Test
    void aHolderWhoseLeaseIsOverOrIsFollowedByAnotherIsFencedOff() throws Exception {
        try (DistributedLockManager locks = DistributedLockManager.inThisJvm()) {
            Lease stale = locks.acquire(Resource.of("order", "17"));
            AtomicStateManager<String, String> late = here.of(order(this::charges), "17", stale);
            stale.close();
            assertThat(late.fire("pay").status()).isEqualTo(TransitionStatus.FENCED);
            assertThat(log).containsExactly("charge", "refund");

            // Simulates a holder that has not noticed the loss of its lease: the lease is still held, but its token is
            // older
            Lease unaware = locks.acquire(Resource.named("earlier"));
            AtomicStateManager<String, String> followed = here.of(order(this::charges), "17", unaware);
            try (Lease lease = locks.acquire(Resource.of("order", "17"))) {
                assertThat(there.of(order(way -> way), "17", lease).fire("pay").isDone())
                        .isTrue();
                assertThat(store.load("order", "17").token())
                        .isEqualTo(lease.token().value());
            }
            assertThat(followed.fire("pay").status()).isEqualTo(TransitionStatus.FENCED);
            assertThat(log).containsExactly("charge", "refund", "charge", "refund");
        }
    }

    @Test
    void whatAnInstanceHadBegunThatHasDiedIsUndoneByWhoeverComesNext() throws Exception {
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch wakes = new CountDownLatch(1);
        StateDefinition<String, String> order = order(way -> way.then(
                        "charge",
                        context -> {
                            log.add("charge");
                            inside.countDown();
                            wakes.await();
                        },
                        context -> log.add("refund"))
                .recover(Duration.ofHours(1), context -> log.add("refund of " + context.key() + " for a dead instance")));
        CompletableFuture<TransitionResult<String>> pays = here.of(order, "17").fireAsync("pay");
        inside.await();

        AtomicStateManager<String, String> next = there.of(order, "17");
        TransitionResult<String> early = next.fire("expire");
        assertThat(early.status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(early.cause()).hasMessageContaining("about to change order 17 to paid");
        assertThat(log).containsExactly("charge");

        store.pass(Duration.ofHours(1));

        assertThat(next.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(log).containsExactly("charge", "refund of 17 for a dead instance");
        // The first instance was only slow, not dead. It detects the conflict when it tries to write
        wakes.countDown();
        assertThat(pays.get().status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(there.of(order, "17").state()).isEqualTo("expired");
    }

    @Test
    void actionsThatFailLeaveTheThingToOthers() throws Exception {
        StateDefinition<String, String> order = order(way -> way.then("charge", context -> {
                    throw new IllegalStateException("declined");
                })
                .recover(Duration.ofHours(1), context -> log.add("not needed")));

        assertThat(here.of(order, "17").fire("pay").status()).isEqualTo(TransitionStatus.ACTION_FAILED);

        assertThat(there.of(order, "17").fire("expire").isDone()).isTrue();
        assertThat(log).isEmpty();
    }

    @Test
    void aStateThatTheDefinitionLacksIsSaid() throws Exception {
        here.of(order(way -> way), "17").fire("pay").orThrow();
        StateDefinition<String, String> old = StateDefinition.<String, String>named("order")
                .initial("reserved")
                .ends("expired")
                .transition("reserved", "expired", way -> way.on("expire"))
                .build();

        assertThatExceptionOfType(SharedStateException.class)
                .isThrownBy(() -> there.of(old, "17"))
                .withMessageContaining("The state of order 17 is paid, and its definition has [reserved, expired]");
    }

    @Test
    void eachVersionIsMadeByOneOfManyInstances() throws Exception {
        StateDefinition<String, String> ring = StateDefinition.<String, String>named("ring")
                .initial("a")
                .transition("a", "b", way -> way.on("next"))
                .transition("b", "c", way -> way.on("next"))
                .transition("c", "a", way -> way.on("next"))
                .build();
        List<TransitionResult<String>> done = Collections.synchronizedList(new ArrayList<>());
        List<CompletableFuture<Void>> instances = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            instances.add(CompletableFuture.runAsync(
                    () -> {
                        AtomicStateManager<String, String> thing = new SharedStates(managers, store).of(ring, "1");
                        for (int turn = 0; turn < 500; turn++) {
                            try {
                                TransitionResult<String> result = thing.fire("next");
                                if (result.isDone()) {
                                    done.add(result);
                                }
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        }
                    },
                    task -> new Thread(task).start()));
        }
        instances.forEach(CompletableFuture::join);

        assertThat(done).extracting(TransitionResult::version).doesNotHaveDuplicates();
        assertThat(here.of(ring, "1").version()).isEqualTo(done.size());
        assertThat(done)
                .allSatisfy(result ->
                        assertThat(result.to()).isEqualTo(List.of("a", "b", "c").get((int) (result.version() % 3))));
    }
}
