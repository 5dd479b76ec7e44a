package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AtomicStateManagerTests {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MACHINE_COUNT = 10_000;

    private final VirtualTime time = new VirtualTime();
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final StateManagers managers = StateManagers.builder()
            .timeSource(time)
            .scheduler(time)
            .workers(executor)
            .history(5)
            .maximumWaiting(1)
            .observer(new StateObserver() {
                @Override
                public void notUndone(
                        AtomicStateManager<?, ?> machine, TransitionRecord<?> transition, Throwable failure) {
                    log.add("not undone: " + failure.getMessage());
                }

                @Override
                public void listenerFailed(AtomicStateManager<?, ?> machine, Throwable failure) {
                    log.add("listener: " + failure.getMessage());
                }
            })
            .build();

    @AfterEach
    void close() {
        executor.shutdownNow();
        managers.close();
    }

    /**
     * Starts a machine that moves from "a" to "b" on the event "go", and returns on "back". The customizer configures
     * the "go" transition.
     */
    private AtomicStateManager<String, String> start(UnaryOperator<TransitionBuilder<String, String>> customizer) {
        AtomicStateManager<String, String> machine = managers.start(StateDefinition.<String, String>named("thing")
                .initial("a")
                .transition("a", "b", transition -> customizer.apply(transition.on("go")))
                .transition("b", "a", transition -> transition.on("back"))
                .internal("b", transition -> transition.on("inspect").then("inspect", context -> log.add("inspected")))
                .build());
        Object unused = machine.watch((before, now) -> log.add(before + " > " + now + ", " + machine.version()));
        return machine;
    }

    private TransitionBuilder.Work<String, String> loggingAction(String entry) {
        return context -> log.add(entry);
    }

    private static TransitionBuilder.Work<String, String> failingAction(String message) {
        return context -> {
            throw new IOException(message);
        };
    }

    @Test
    void stateChangesAfterAllActionsHaveCompleted() throws Exception {
        List<String> seen = new ArrayList<>();
        List<AtomicStateManager<String, String>> machineHolder = new ArrayList<>();
        machineHolder.add(start(transition ->
                transition.then("act", context -> seen.add(machineHolder.get(0).state() + " " + context.to()))));

        TransitionResult<String> result = machineHolder.get(0).fire("go");

        assertThat(result).isEqualTo(new TransitionResult<>(TransitionStatus.COMMITTED, "a", "b", 1, null, List.of()));
        assertThat(seen).containsExactly("a b");
        assertThat(log).containsExactly("a > b, 1");
        assertThat(machineHolder.get(0).fire("inspect").status()).isEqualTo(TransitionStatus.INTERNAL);
        assertThat(machineHolder.get(0).transitionTo("b").status()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(machineHolder.get(0).fire("back").version()).isEqualTo(2);
        assertThat(log).containsExactly("a > b, 1", "inspected", "b > a, 2");
    }

    @Test
    void repeatedStateCanBeIgnored() throws Exception {
        AtomicStateManager<String, String> gate = managers.start(StateDefinition.<String, String>named("gate")
                .initial("closed")
                .ends("open")
                .transition("closed", "open")
                .ignoreRepeatedStates()
                .build());

        TransitionResult<String> result = gate.transitionTo("closed").orThrow();

        assertThat(result.status()).isEqualTo(TransitionStatus.UNCHANGED);
        assertThat(result.isDone()).isFalse();
    }

    @Test
    void actionsAreUndoneInReverseIfALaterOneFails() throws Exception {
        AtomicStateManager<String, String> machine = start(transition -> transition
                .then("one", loggingAction("one"), loggingAction("undo one"))
                .then("two", loggingAction("two"), failingAction("stuck"))
                .then("three", context -> {
                    context.onRollback(loggingAction("undo part of three"));
                    throw new IOException("broken");
                }));

        TransitionResult<String> result = machine.fire("go");

        assertThat(result.status()).isEqualTo(TransitionStatus.ACTION_FAILED);
        assertThat(result.cause()).hasMessage("broken");
        assertThat(result.rollbackFailures())
                .singleElement()
                .satisfies(rollbackFailure -> assertThat(rollbackFailure).hasMessage("stuck"));
        assertThat(log).containsExactly("one", "two", "undo part of three", "undo one", "not undone: stuck");
        assertThat(machine.state()).isEqualTo("a");
        assertThat(machine.version()).isZero();
        assertThatThrownBy(result::orThrow)
                .isInstanceOf(TransitionFailedException.class)
                .hasMessageContaining("From a to b")
                .hasCause(result.cause())
                .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
    }

    @Test
    void throwingOrMutatingGuardIsAnError() throws Exception {
        AtomicStateManager<String, String> rejecting = start(transition -> transition.when("never", context -> false));
        AtomicStateManager<String, String> broken = start(transition -> transition.when("?", context -> {
            throw new IOException("guard failed");
        }));
        List<AtomicStateManager<String, String>> mutating = new ArrayList<>();
        mutating.add(start(transition -> transition.when(
                "mutating", context -> mutating.get(0).fire("go").isDone())));

        assertThat(rejecting.fire("go").status()).isEqualTo(TransitionStatus.GUARD_REJECTED);
        assertThat(rejecting.canFire("go")).isFalse();
        assertThat(broken.fire("go").cause()).hasMessage("guard failed");
        assertThat(broken.canFire("go")).isFalse();
        assertThat(mutating.get(0).fire("go"))
                .satisfies(result -> assertThat(result.status()).isEqualTo(TransitionStatus.GUARD_ERROR))
                .satisfies(
                        result -> assertThat(result.cause()).hasMessageContaining("Guards must not change anything"));
    }

    @Test
    void nestedRequestsAreDeferredAndCyclesAreStopped() throws Exception {
        AtomicStateManager<String, String> machine = start(transition -> transition);
        List<TransitionStatus> nestedStatuses = new ArrayList<>();
        Object unused = machine.watch((before, now) -> {
            try {
                nestedStatuses.add(machine.fire(now.equals("b") ? "back" : "go").status());
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(machine.fire("go").status()).isEqualTo(TransitionStatus.COMMITTED);

        assertThat(nestedStatuses).hasSize(101).containsOnly(TransitionStatus.DEFERRED);
        assertThat(machine.version()).isEqualTo(101);
        assertThat(log).last().asString().contains("100 transitions have followed from one request");
        assertThat(machine.history())
                .hasSize(5)
                .extracting(TransitionRecord::version)
                .containsExactly(97L, 98L, 99L, 100L, 101L);
    }

    @Test
    void failingListenerDoesNotAffectOthers() throws Exception {
        AtomicStateManager<String, String> machine = start(transition -> transition);
        Object first = machine.watch((before, now) -> {
            throw new AssertionError("on purpose");
        });
        Object second = machine.watch((before, now) -> log.add("notified"));
        assertThat(first).isNotEqualTo(second);

        assertThat(machine.fire("go").status()).isEqualTo(TransitionStatus.COMMITTED);

        assertThat(log).containsExactly("a > b, 1", "listener: on purpose", "notified");
    }

    @Test
    void timeoutIsReportedBeforeRollbackCompletes() throws Exception {
        CountDownLatch interrupted = new CountDownLatch(1);
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicStateManager<String, String> machine = start(transition -> transition
                .within(SECOND)
                .then(
                        "block",
                        context -> {
                            entered.countDown();
                            while (true) {
                                try {
                                    release.await();
                                    return;
                                } catch (InterruptedException ignored) {
                                    log.add("interrupted");
                                    interrupted.countDown();
                                }
                            }
                        },
                        loggingAction("undone")));

        CompletableFuture<TransitionResult<String>> timedOut = machine.fireAsync("go");
        entered.await();
        CompletableFuture<TransitionResult<String>> next = machine.fireAsync("back");
        time.advance(SECOND.minusNanos(1));
        assertThat(timedOut).isNotDone();
        time.advance(Duration.ofNanos(1));

        assertThat(timedOut.get().status()).isEqualTo(TransitionStatus.TIMED_OUT);
        interrupted.await();
        assertThat(next).isNotDone();
        release.countDown();
        assertThat(next.get().status()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(log).containsExactly("interrupted", "undone");
        assertThat(machine.state()).isEqualTo("a");
    }

    @Test
    void requestIsRejectedWhenTooManyAreWaiting() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicStateManager<String, String> machine = start(transition -> transition.then("block", context -> {
            entered.countDown();
            release.await();
        }));
        CompletableFuture<TransitionResult<String>> first = machine.fireAsync("go");
        entered.await();
        List<CompletableFuture<TransitionResult<String>>> others = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            others.add(machine.fireAsync("back"));
        }

        while (others.stream().filter(CompletableFuture::isDone).count() < 4) {
            Thread.onSpinWait();
        }
        release.countDown();

        assertThat(first.get().status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(others)
                .extracting(CompletableFuture::get)
                .extracting(TransitionResult::status)
                .containsOnly(TransitionStatus.REJECTED, TransitionStatus.COMMITTED)
                .containsOnlyOnce(TransitionStatus.COMMITTED);
    }

    @Test
    void waitingRequestIsRejectedOnClose() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicStateManager<String, String> machine = start(transition -> transition.then("block", context -> {
            entered.countDown();
            release.await();
        }));
        CompletableFuture<TransitionResult<String>> first = machine.fireAsync("go");
        entered.await();
        CompletableFuture<TransitionResult<String>> second = machine.fireAsync("back");
        while (machine.waiting() == 0) {
            Thread.onSpinWait();
        }

        managers.close();
        release.countDown();

        assertThat(first.get().status()).isEqualTo(TransitionStatus.COMMITTED);
        assertThat(second.get().status()).isEqualTo(TransitionStatus.REJECTED);
        assertThat(machine.fire("back").status()).isEqualTo(TransitionStatus.REJECTED);
    }

    @Test
    void machinesThatTriggerEachOtherDoNotDeadlock() throws Exception {
        List<AtomicStateManager<String, String>> pair = new ArrayList<>();
        pair.add(start(transition -> transition.then(
                "fire the other",
                context -> log.add("other: " + pair.get(1).fire("go").status()))));
        pair.add(start(transition -> transition.then(
                "fire back",
                context -> log.add("back: " + pair.get(0).fire("back").status()))));

        assertThat(pair.get(0).fire("go").status()).isEqualTo(TransitionStatus.COMMITTED);

        assertThat(log).contains("back: DEFERRED", "other: COMMITTED");
        assertThat(pair).extracting(AtomicStateManager::state).containsExactly("a", "b");
    }

    @Test
    void undefinedStatesAndEventsAreNotPermitted() throws Exception {
        AtomicStateManager<String, String> machine = start(transition -> transition);

        assertThat(machine.transitionTo("nowhere").status()).isEqualTo(TransitionStatus.NOT_PERMITTED);
        assertThat(machine.fire("?").isDone()).isFalse();
        assertThatThrownBy(() -> managers.resume(machine.definition(), "other", "nowhere", 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"other\" cannot be nowhere");
    }

    @Test
    void newMachineAllocatesLittleMemory() {
        StateDefinition<String, String> definition = StateDefinition.<String, String>named("thing")
                .initial("a")
                .ends("b")
                .transition("a", "b")
                .build();
        ThreadMXBean threadBean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Object> machines = new ArrayList<>(MACHINE_COUNT);
        managers.start(definition);

        long before = threadBean.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < MACHINE_COUNT; i++) {
            machines.add(managers.start(definition));
        }

        assertThat((threadBean.getCurrentThreadAllocatedBytes() - before) / machines.size())
                .isLessThan(1_024);
    }
}
