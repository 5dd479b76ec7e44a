package io.coordination.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Repeatedly tests nested operations that are blocked by an operation that ends at the same moment. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("integration")
class NestedOperationRaceTests {

    private static final int ROUNDS = 2_000;

    /** With a character that the key of a lock must not have. */
    private static final String KEY = "key\n";

    private final ExecutorService helperThreads = Executors.newFixedThreadPool(2);
    private final AtomicOperationExecutor executor = new OperationExecutorBuilder()
            .concurrency(3)
            .defaultOptions(OperationOptions.defaults().withTimeout(null))
            .build();

    @AfterEach
    void close() {
        executor.close();
        helperThreads.shutdownNow();
    }

    private OperationHandle<Boolean> submitBlocker(CountDownLatch started, CountDownLatch proceed) {
        return executor.submit(Operation.of("blocker", context -> {
                    started.countDown();
                    proceed.await();
                    return true;
                })
                .withId("blocker")
                .withKey(KEY));
    }

    @Test
    void waiterAcquiresKeyThatIsReleasedConcurrently() throws Exception {
        runRace(Operation.of("nested", context -> 1).withKey(KEY));
    }

    @Test
    void dependentStartsWhenDependencyEndsConcurrently() throws Exception {
        runRace(Operation.of("nested", context -> 1).dependsOn("blocker"));
    }

    private void runRace(Operation<Integer> nested) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            CountDownLatch started = new CountDownLatch(1);
            CountDownLatch proceed = new CountDownLatch(1);
            OperationHandle<Boolean> blocker = submitBlocker(started, proceed);
            started.await();
            OperationHandle<Integer> outer = executor.submit(Operation.of("outer", context -> {
                proceed.countDown();
                return context.execute(nested);
            }));
            assertSucceeds(outer);
            assertSucceeds(blocker);
        }
    }

    @Test
    void keyRequestedByTwoThreadsOfOneOperationIsReleased() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            CountDownLatch started = new CountDownLatch(1);
            CountDownLatch proceed = new CountDownLatch(1);
            OperationHandle<Boolean> blocker = submitBlocker(started, proceed);
            started.await();
            OperationHandle<Integer> outer = executor.submit(Operation.of("outer", context -> {
                List<Future<Integer>> futures = new ArrayList<>();
                for (int i = 0; i < 2; i++) {
                    futures.add(helperThreads.submit(() ->
                            context.execute(Operation.of("nested", nested -> 1).withKey("key"))));
                }
                proceed.countDown();
                int sum = 0;
                for (Future<Integer> future : futures) {
                    sum += future.get();
                }
                return sum;
            }));
            assertSucceeds(outer);
            assertSucceeds(blocker);
            assertSucceeds(executor.submit(Operation.of("next", context -> 1).withKey("key")));
        }
    }

    private static void assertSucceeds(OperationHandle<?> handle) throws Exception {
        assertThat(handle.settled().get(20, TimeUnit.SECONDS).outcome()).isEqualTo(OperationOutcome.SUCCEEDED);
    }
}
