package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.state.internal.SharedEntity;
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
    private final SharedStates instanceA = new SharedStates(managers, store);
    private final SharedStates instanceB = new SharedStates(managers, store);

    @AfterEach
    void close() {
        managers.close();
    }

    /** Defines an order that is reserved and then paid or expired. The test customizes the payment transition. */
    private static StateDefinition<String, String> order(UnaryOperator<TransitionBuilder<String, String>> customizer) {
        return StateDefinition.<String, String>named("order")
                .initial("reserved")
                .ends("expired", "issued")
                .transition("reserved", "paid", transition -> customizer.apply(transition.on("pay")))
                .transition("reserved", "expired", transition -> transition.on("expire"))
                .transition("paid", "issued", transition -> transition.on("issue"))
                .build();
    }

    private TransitionBuilder<String, String> withCharge(TransitionBuilder<String, String> transition) {
        return transition.then("charge", context -> log.add("charge"), context -> log.add("refund"));
    }

    @Test
    void firstOfTwoCompetingTransitionsWins() throws Exception {
        AtomicStateManager<String, String> paying = instanceA.of(order(transition -> transition), "17");
        AtomicStateManager<String, String> expiring = instanceB.of(order(transition -> transition), "17");

        assertThat(paying.fire("pay").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(expiring.fire("expire").status()).isEqualTo(TransitionStatus.NOT_PERMITTED);

        assertThat(expiring.state()).isEqualTo("paid");
        assertThat(instanceB.of(order(transition -> transition), "17").version())
                .isEqualTo(1);
        assertThat(instanceB.of(order(transition -> transition), "18").state()).isEqualTo("reserved");
    }

    @Test
    void watchSeesEachHandleOfItsEntityUntilItIsClosed() throws Exception {
        StateDefinition<String, String> order = order(transition -> transition);
        AtomicStateManager<String, String> paying = instanceA.of(order, "17");
        var subscription = instanceA.of(order, "17").watch((from, to) -> log.add("other " + to));
        paying.watch((from, to) -> log.add("own " + to));

        paying.fire("pay");
        instanceA.of(order, "18").fire("pay");
        subscription.close();
        instanceA.of(order, "17").fire("issue");

        assertThat(log).containsExactly("own paid", "other paid", "own issued");
    }

    @Test
    void oldestListenerBeyondTheLimitAndThoseOfOtherTenantsAreLeftOut() {
        SharedWatchers watchers = new SharedWatchers();
        for (int i = 0; i <= SharedWatchers.MAX_WATCHERS; i++) {
            watchers.add(new SharedEntity.Id("order", "17", "tenant " + i), store, List.of(), (from, to) -> {});
        }

        assertThat(watchers.ofOtherHandles(new SharedEntity.Id("order", "17", "tenant 0"), this))
                .isEmpty();
        assertThat(watchers.ofOtherHandles(new SharedEntity.Id("order", "17", "tenant 1"), this))
                .hasSize(1);
    }

    @Test
    void losingTransitionIsUndone() throws Exception {
        AtomicStateManager<String, String> paying = instanceA.of(order(this::withCharge), "17");
        assertThat(instanceB
                        .of(order(transition -> transition), "17")
                        .fire("expire")
                        .isDone())
                .isTrue();

        TransitionResult<String> result = paying.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(log).containsExactly("charge", "refund");
        assertThat(paying.state()).isEqualTo("expired");
    }

    @Test
    void repeatableTransitionIsRetriedFromTheStoredState() throws Exception {
        StateDefinition<String, String> counter = StateDefinition.<String, String>named("counter")
                .initial("even")
                .transition(
                        "even",
                        "odd",
                        transition -> transition
                                .on("count")
                                .then("record", context -> log.add(context.from()))
                                .repeatable())
                .transition(
                        "odd",
                        "even",
                        transition -> transition
                                .on("count")
                                .then("record", context -> log.add(context.from()))
                                .repeatable())
                .build();
        AtomicStateManager<String, String> first = instanceA.of(counter, "1");
        assertThat(instanceB.of(counter, "1").fire("count").isDone()).isTrue();

        TransitionResult<String> second = first.fire("count");

        assertThat(second.status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(second.version()).isEqualTo(2);
        assertThat(log).containsExactly("even", "even", "odd");
    }

    @Test
    void transitionTakesOneStoreCall() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(order(transition -> transition), "17");
        assertThat(store.loads).hasValue(1);

        order.fire("pay").orThrow();
        order.fire("issue").orThrow();

        assertThat(store.loads).hasValue(1);
        assertThat(store.writes).hasValue(2);
    }

    @Test
    void changeWithALostResponseIsAppliedOnce() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(order(this::withCharge), "17");
        store.responsesToLose = 1;

        assertThat(order.fire("pay").status()).isEqualTo(TransitionStatus.COMMITTED);

        assertThat(log).containsExactly("charge");
        assertThat(instanceB.of(order(this::withCharge), "17").version()).isEqualTo(1);
        assertThat(order.fire("issue").isDone()).isTrue();
    }

    @Test
    void failureInTheCallersTransactionIsNotRetried() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(order(this::withCharge), "17");
        store.transactionCallbacks = new ArrayList<>();
        store.responsesToLose = 1;

        assertThatIllegalStateException().isThrownBy(() -> order.fire("pay")).withMessage("the response was lost");

        assertThat(store.writes).hasValue(1);
        assertThat(log).containsExactly("charge", "refund");
        assertThat(order.history()).last().extracting(TransitionRecord::status).isEqualTo(TransitionStatus.REJECTED);
    }

    @Test
    void listenersAreNotifiedOnlyAfterCommit() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(order(transition -> transition), "17");
        Object unused = order.watch((before, now) -> log.add(before + " > " + now));
        List<Consumer<Boolean>> transaction = new ArrayList<>();
        store.transactionCallbacks = transaction;
        order.fire("pay").orThrow();
        assertThat(log).isEmpty();

        store.transactionCallbacks = null;
        store.clear();
        transaction.forEach(callback -> callback.accept(false));

        assertThat(log).isEmpty();

        List<Consumer<Boolean>> committed = new ArrayList<>();
        store.transactionCallbacks = committed;
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(log).isEmpty();

        store.transactionCallbacks = null;
        committed.forEach(callback -> callback.accept(true));

        assertThat(log).containsExactly("reserved > expired");
    }

    @Test
    void changeWithAnUnknownOutcomeIsNotUndone() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(
                order(transition ->
                        withCharge(transition).then("disconnect the store", context -> store.isUnavailable = true)),
                "17");

        TransitionResult<String> result = order.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.UNKNOWN);
        assertThat(result.cause()).hasMessage("the store is unavailable");
        assertThat(log).containsExactly("charge");
        store.isUnavailable = false;
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void changeRejectedByTheStoreIsUndone() throws Exception {
        AtomicStateManager<String, String> order = instanceA.of(order(this::withCharge), "17");
        store.rejectedState = "paid";

        TransitionResult<String> result = order.fire("pay");

        assertThat(result.status()).isEqualTo(TransitionStatus.REJECTED);
        assertThat(result.cause()).hasMessage("paid is refused");
        assertThat(log).containsExactly("charge", "refund");
        assertThat(order.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
    }

    @Test
    void guardsActionsAndRollbacksReceiveTheKey() throws Exception {
        StateDefinition<String, String> order = order(transition -> transition
                .when("allowed", context -> log.add("guard " + context.key()))
                .then(
                        "charge",
                        context -> log.add("charge " + context.key()),
                        context -> log.add("refund " + context.key()))
                .then("print", context -> {
                    throw new IllegalStateException("no paper");
                }));

        assertThat(instanceA.of(order, "17").fire("pay").isDone()).isFalse();
        assertThat(managers.start(order, "order 18").fire("pay").isDone()).isFalse();

        assertThat(log)
                .containsExactly(
                        "guard 17", "charge 17", "refund 17", "guard order 18", "charge order 18", "refund order 18");
    }

    @Test
    void holderWithAnEndedOrSupersededLeaseIsFenced() throws Exception {
        try (DistributedLockManager locks = DistributedLockManager.inThisJvm()) {
            Lease releasedLease = locks.acquire(Resource.of("order", "17"));
            AtomicStateManager<String, String> orderWithReleasedLease =
                    instanceA.of(order(this::withCharge), "17", releasedLease);
            releasedLease.close();
            assertThat(orderWithReleasedLease.fire("pay").status()).isEqualTo(TransitionStatus.FENCED);
            assertThat(log).containsExactly("charge", "refund");

            // Simulates a holder that has not noticed the loss of its lease: the lease is still held, but its token is
            // older
            Lease supersededLease = locks.acquire(Resource.named("earlier"));
            AtomicStateManager<String, String> superseded =
                    instanceA.of(order(this::withCharge), "17", supersededLease);
            try (Lease lease = locks.acquire(Resource.of("order", "17"))) {
                assertThat(instanceB
                                .of(order(transition -> transition), "17", lease)
                                .fire("pay")
                                .isDone())
                        .isTrue();
                assertThat(store.load("order", "17").token())
                        .isEqualTo(lease.token().value());
            }
            assertThat(superseded.fire("pay").status()).isEqualTo(TransitionStatus.FENCED);
            assertThat(log).containsExactly("charge", "refund", "charge", "refund");
        }
    }

    @Test
    void crashedTransitionIsRecoveredByAnotherInstance() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch resume = new CountDownLatch(1);
        StateDefinition<String, String> order = order(transition -> transition
                .then(
                        "charge",
                        context -> {
                            log.add("charge");
                            entered.countDown();
                            resume.await();
                        },
                        context -> log.add("refund"))
                .recover(
                        Duration.ofHours(1),
                        context -> log.add("refund of " + context.key() + " for a dead instance")));
        CompletableFuture<TransitionResult<String>> paying =
                instanceA.of(order, "17").fireAsync("pay");
        entered.await();

        AtomicStateManager<String, String> next = instanceB.of(order, "17");
        TransitionResult<String> earlyResult = next.fire("expire");
        assertThat(earlyResult.status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(earlyResult.cause()).hasMessageContaining("about to change order 17 to paid");
        assertThat(log).containsExactly("charge");

        store.advanceTime(Duration.ofHours(1));

        assertThat(next.fire("expire").status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(log).containsExactly("charge", "refund of 17 for a dead instance");
        // The first instance was only slow, not dead. It detects the conflict when it tries to write
        resume.countDown();
        assertThat(paying.get().status()).isEqualTo(TransitionStatus.CONFLICT);
        assertThat(instanceB.of(order, "17").state()).isEqualTo("expired");
    }

    @Test
    void failedActionsDoNotBlockOtherInstances() throws Exception {
        StateDefinition<String, String> order = order(transition -> transition
                .then("charge", context -> {
                    throw new IllegalStateException("declined");
                })
                .recover(Duration.ofHours(1), context -> log.add("not needed")));

        assertThat(instanceA.of(order, "17").fire("pay").status()).isEqualTo(TransitionStatus.ACTION_FAILED);

        assertThat(instanceB.of(order, "17").fire("expire").isDone()).isTrue();
        assertThat(log).isEmpty();
    }

    @Test
    void storedStateMissingFromTheDefinitionIsReported() throws Exception {
        instanceA.of(order(transition -> transition), "17").fire("pay").orThrow();
        StateDefinition<String, String> olderDefinition = StateDefinition.<String, String>named("order")
                .initial("reserved")
                .ends("expired")
                .transition("reserved", "expired", transition -> transition.on("expire"))
                .build();

        assertThatExceptionOfType(SharedStateException.class)
                .isThrownBy(() -> instanceB.of(olderDefinition, "17"))
                .withMessageContaining("The state of order 17 is paid, and its definition has [reserved, expired]");
    }

    @Test
    void eachVersionIsWrittenByExactlyOneInstance() throws Exception {
        StateDefinition<String, String> ring = StateDefinition.<String, String>named("ring")
                .initial("a")
                .transition("a", "b", transition -> transition.on("next"))
                .transition("b", "c", transition -> transition.on("next"))
                .transition("c", "a", transition -> transition.on("next"))
                .build();
        List<TransitionResult<String>> committedResults = Collections.synchronizedList(new ArrayList<>());
        List<CompletableFuture<Void>> instances = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            instances.add(CompletableFuture.runAsync(
                    () -> {
                        AtomicStateManager<String, String> machine = new SharedStates(managers, store).of(ring, "1");
                        for (int round = 0; round < 500; round++) {
                            try {
                                TransitionResult<String> result = machine.fire("next");
                                if (result.isDone()) {
                                    committedResults.add(result);
                                }
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        }
                    },
                    task -> new Thread(task).start()));
        }
        instances.forEach(CompletableFuture::join);

        assertThat(committedResults).extracting(TransitionResult::version).doesNotHaveDuplicates();
        assertThat(instanceA.of(ring, "1").version()).isEqualTo(committedResults.size());
        assertThat(committedResults)
                .allSatisfy(result ->
                        assertThat(result.to()).isEqualTo(List.of("a", "b", "c").get((int) (result.version() % 3))));
    }
}
