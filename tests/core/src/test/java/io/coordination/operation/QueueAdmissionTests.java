package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that find the queue full, have a duplicate id, or have many dependencies. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueueAdmissionTests {

    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch proceed = new CountDownLatch(1);
    private AtomicOperationExecutor executor = oneSlot().build();

    @AfterEach
    void close() {
        proceed.countDown();
        executor.close();
    }

    private void createBusyExecutor(OperationExecutorBuilder builder) throws InterruptedException {
        executor = builder.build();
        CountDownLatch bodyStarted = new CountDownLatch(1);
        executor.submit(Operation.of("occupies", context -> {
                    bodyStarted.countDown();
                    proceed.await();
                    return "done";
                })
                .withId("occupies"));
        bodyStarted.await();
    }

    private Operation<Boolean> loggingOperation(String name) {
        return Operation.of(name, context -> log.add(name));
    }

    private void assertRejected(Operation<?> operation, Reason reason) {
        assertThatThrownBy(() -> executor.submit(operation))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(reason));
    }

    @Test
    void fullQueueReservesCapacityForCriticalOperations() throws Exception {
        createBusyExecutor(oneSlot().queueCapacity(3).reservedForCritical(1));
        executor.submit(loggingOperation("a"));
        executor.submit(loggingOperation("b"));
        assertRejected(loggingOperation("c"), Reason.QUEUE_FULL);
        assertThatThrownBy(() -> executor.submit(loggingOperation("c")))
                .hasMessageContaining(
                        "is full: it holds 3 operations, with 1 of that capacity reserved for critical operations.");
        OperationHandle<?> critical =
                executor.submit(loggingOperation("critical").withPriority(Priority.CRITICAL));
        assertRejected(loggingOperation("more critical").withPriority(Priority.CRITICAL), Reason.QUEUE_FULL);
        assertThat(executor.counts().remaining()).isZero();
        proceed.countDown();
        critical.settled().get(30, TimeUnit.SECONDS);
        assertThat(log.get(0)).isEqualTo("critical");
    }

    @Test
    void criticalOperationWithFreeSlotBypassesQueue() throws Exception {
        createBusyExecutor(
                new OperationExecutorBuilder().concurrency(2).queueCapacity(1).reservedForCritical(0));
        OperationHandle<?> queued = executor.submit(loggingOperation("queued"));
        assertThat(executor.submit(loggingOperation("critical").withPriority(Priority.CRITICAL))
                        .await())
                .isTrue();
        assertThat(queued.state()).isEqualTo(OperationState.QUEUED);
        assertRejected(loggingOperation("no capacity"), Reason.QUEUE_FULL);
    }

    @Test
    void newestLowestPriorityOperationIsEvicted() throws Exception {
        createBusyExecutor(oneSlot().queueCapacity(3).reservedForCritical(0).whenFull(WhenFull.EVICT_LOWEST));
        OperationHandle<?> older = executor.submit(loggingOperation("older").withPriority(Priority.LOW));
        OperationHandle<?> newer = executor.submit(loggingOperation("younger").withPriority(Priority.LOW));
        executor.submit(loggingOperation("medium"));
        assertRejected(loggingOperation("low").withPriority(Priority.LOW), Reason.QUEUE_FULL);
        executor.submit(loggingOperation("high").withPriority(Priority.HIGH));
        assertThatThrownBy(newer::await)
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(Reason.EVICTED));
        assertThat(older.state()).isEqualTo(OperationState.QUEUED);
    }

    @Test
    void dependencyIsNotEvictedForItsDependent() throws Exception {
        createBusyExecutor(oneSlot().queueCapacity(3).reservedForCritical(0).whenFull(WhenFull.EVICT_LOWEST));
        OperationHandle<?> other = executor.submit(loggingOperation("other").withPriority(Priority.LOW));
        executor.submitAll(List.of(
                loggingOperation("first").withId("first").withPriority(Priority.LOW),
                loggingOperation("second").withId("second").dependsOn("first").withPriority(Priority.LOW)));
        OperationHandle<Boolean> urgent =
                executor.submit(loggingOperation("urgent").dependsOn("second").withPriority(Priority.HIGH));
        assertThatThrownBy(other::await).isInstanceOf(OperationRejectedException.class);
        assertRejected(
                loggingOperation("more urgent").dependsOn(urgent.id()).withPriority(Priority.CRITICAL),
                Reason.QUEUE_FULL);
        proceed.countDown();
        assertThat(urgent.await()).isTrue();
        assertThat(log).containsExactly("first", "second", "urgent");
    }

    @Test
    void waitingSubmitterIsAdmittedWhenCapacityFrees() throws Exception {
        createBusyExecutor(oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofMinutes(1)));
        executor.submit(loggingOperation("queued"));
        FutureTask<OperationHandle<Boolean>> waiting =
                new FutureTask<>(() -> executor.submit(loggingOperation("waited")));
        Thread submitter = new Thread(waiting);
        submitter.start();
        while (submitter.isAlive() && submitter.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        assertThat(waiting).isNotDone();
        proceed.countDown();
        assertThat(waiting.get(30, TimeUnit.SECONDS).await()).isTrue();
        assertThat(log).containsExactly("queued", "waited");
    }

    @Test
    void waitingSubmittersWithSameIdAreJoined() throws Exception {
        createBusyExecutor(oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofMinutes(1)));
        executor.submit(loggingOperation("queued"));
        CountDownLatch bothReady = new CountDownLatch(2);
        Operation<Boolean> joining = Operation.of("same", context -> {
                    bothReady.await();
                    return log.add("same");
                })
                .withId("same")
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN));
        List<CompletableFuture<OperationHandle<Boolean>>> submissions = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            CompletableFuture<OperationHandle<Boolean>> submission = new CompletableFuture<>();
            Thread submitter = new Thread(() -> {
                try {
                    submission.complete(executor.submit(joining));
                } catch (RuntimeException rejection) {
                    submission.completeExceptionally(rejection);
                }
                bothReady.countDown();
            });
            submitter.start();
            while (submitter.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            submissions.add(submission);
        }
        proceed.countDown();
        assertThat(submissions.get(0).get(30, TimeUnit.SECONDS))
                .isSameAs(submissions.get(1).get(30, TimeUnit.SECONDS));
        assertThat(submissions.get(0).join().await()).isTrue();
        assertThat(log).containsExactly("queued", "same");
    }

    @Test
    void waitForCapacityTimesOutOrIsSkippedWhenNested() throws Exception {
        createBusyExecutor(oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofMillis(1)));
        executor.submit(loggingOperation("queued"));
        assertRejected(loggingOperation("too many"), Reason.QUEUE_FULL);
        executor.close();
        executor = oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofDays(1))
                .build();
        executor.execute(Operation.of("within", context -> {
            executor.submit(loggingOperation("queued"));
            assertRejected(loggingOperation("too many"), Reason.QUEUE_FULL);
            return "done";
        }));
    }

    @Test
    void duplicateIdIsRejectedJoinedOrReplaced() throws Exception {
        createBusyExecutor(oneSlot());
        OperationHandle<Boolean> first =
                executor.submit(loggingOperation("first").withId("x"));
        assertRejected(loggingOperation("second").withId("x"), Reason.DUPLICATE);
        assertThat(executor.submit(loggingOperation("joins")
                        .withId("x")
                        .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN))))
                .isSameAs(first);
        OperationHandle<Boolean> third = executor.submit(loggingOperation("replaces")
                .withId("x")
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.REPLACE)));
        assertThatThrownBy(first::await).isInstanceOf(OperationCancelledException.class);
        assertRejected(
                loggingOperation("replaces a running one")
                        .withId("occupies")
                        .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.REPLACE)),
                Reason.DUPLICATE);
        proceed.countDown();
        assertThat(third.await()).isTrue();
        third.settled().get(30, TimeUnit.SECONDS);
        assertThat(executor.submit(loggingOperation("again").withId("x")).await())
                .isTrue();
        assertThat(log).containsExactly("replaces", "again");
    }

    @Test
    void batchIsAcceptedAtomically() throws Exception {
        createBusyExecutor(oneSlot().queueCapacity(3).reservedForCritical(0));
        assertThatThrownBy(() -> executor.submitAll(List.of(
                        loggingOperation("a"), loggingOperation("b"), loggingOperation("c"), loggingOperation("d"))))
                .isInstanceOf(OperationRejectedException.class);
        assertThat(executor.counts().remaining()).isEqualTo(3);
        assertThatThrownBy(() -> executor.submitAll(List.of(
                        loggingOperation("a").withId("a"), loggingOperation("b").dependsOn("unknown"))))
                .isInstanceOfSatisfying(OperationRejectedException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(Reason.UNKNOWN_DEPENDENCY);
                    assertThat(rejection.path()).last().isEqualTo("unknown");
                });
        assertThat(executor.find("a")).isEmpty();
        assertThat(executor.submitAll(List.of(
                        loggingOperation("b").withId("b").dependsOn("a"),
                        loggingOperation("a").withId("a"))))
                .hasSize(2);
    }

    @Test
    void invalidIdsAreRejectedImmediately() {
        assertThatThrownBy(() -> loggingOperation("x").withId("x".repeat(257)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("257");
        assertThatThrownBy(() -> loggingOperation("x").withId(" ")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> loggingOperation("x").withId(nullString())).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> loggingOperation("x").dependsOn(nullString()))
                .isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> loggingOperation("")).isInstanceOf(IllegalArgumentException.class);
    }

    @SuppressWarnings("NullAway") // simulates a caller without null checks
    private static String nullString() {
        return null;
    }

    @Test
    void dependenciesAreLimitedToTenThousand() throws Exception {
        int count = Operation.MOST_DEPENDENCIES;
        createBusyExecutor(oneSlot().queueCapacity(2 * count).remember(3 * count, Duration.ofMinutes(10)));
        List<Operation<?>> dependencies = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(i ->
                        dependencies.add(Operation.of("first", context -> 1).withId("f" + i)));
        executor.submitAll(dependencies);
        String[] ids = IntStream.range(0, count).mapToObj(i -> "f" + i).toArray(String[]::new);
        OperationHandle<Boolean> last = executor.submit(loggingOperation("last").dependsOn(ids));
        assertThatThrownBy(() -> loggingOperation("too many").dependsOn(ids).dependsOn("occupies"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("10000");
        proceed.countDown();
        assertThat(last.await()).isTrue();
    }

    @Test
    void longDependencyChainIsSkippedWithoutRecursion() throws Exception {
        int count = 10_000;
        createBusyExecutor(oneSlot().queueCapacity(2 * count));
        List<Operation<?>> chain = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(i -> chain.add(
                        loggingOperation("link").withId("c" + i).dependsOn(i == 0 ? "occupies" : "c" + (i - 1))));
        List<OperationHandle<?>> handles = executor.submitAll(chain);
        executor.find("occupies").orElseThrow().cancel("the first link breaks");
        OperationHandle<?> last = handles.get(count - 1);
        assertThatThrownBy(last::await).isInstanceOfSatisfying(DependencyFailedException.class, skipped -> {
            assertThat(skipped.path()).startsWith("c9999", "c9998").endsWith("occupies");
            assertThat(skipped.path()).hasSizeLessThan(100);
        });
        assertThat(executor.counts().waiting()).isZero();
        assertThat(log).isEmpty();
    }

    @Test
    void busyKeyDoesNotBlockOtherKeys() throws Exception {
        executor = new OperationExecutorBuilder().concurrency(3).build();
        CountDownLatch bodyStarted = new CountDownLatch(1);
        executor.submit(Operation.of("a", context -> {
                    bodyStarted.countDown();
                    proceed.await();
                    return "a";
                })
                .withKey("a"));
        bodyStarted.await();
        OperationHandle<?> sameKey =
                executor.submit(loggingOperation("same key").withKey("a").withPriority(Priority.HIGH));
        assertThat(executor.submit(loggingOperation("other key").withKey("b")).await())
                .isTrue();
        assertThat(sameKey.state()).isEqualTo(OperationState.QUEUED);
    }

    @Test
    void keysAcquiredInOppositeOrderAreADeadlock() throws Exception {
        executor = new OperationExecutorBuilder().concurrency(3).build();
        CountDownLatch bothReady = new CountDownLatch(2);
        List<OperationHandle<String>> handles = new ArrayList<>();
        for (String[] keys : List.of(new String[] {"a", "b"}, new String[] {"b", "a"})) {
            handles.add(executor.submit(Operation.of("outer", context -> {
                        bothReady.countDown();
                        bothReady.await();
                        return context.execute(
                                Operation.of("inner", inner -> "inner").withKey(keys[1]));
                    })
                    .withKey(keys[0])));
        }
        int deadlocks = 0;
        for (OperationHandle<String> handle : handles) {
            try {
                assertThat(handle.await()).isEqualTo("inner");
            } catch (OperationDeadlockException deadlock) {
                deadlocks++;
            }
        }
        assertThat(deadlocks).isEqualTo(1);
    }
}
