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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Repeatedly tests nested operations that are blocked by an operation that ends at the same moment. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedWithinTests {

    private static final int ROUNDS = 2_000;

    private final ExecutorService others = Executors.newFixedThreadPool(2);
    private final AtomicOperationExecutor executor = new OperationExecutorBuilder()
            .concurrency(3)
            .defaultOptions(OperationOptions.defaults().withTimeout(null))
            .build();

    @AfterEach
    void close() {
        executor.close();
        others.shutdownNow();
    }

    private OperationHandle<Boolean> submitBlocker(CountDownLatch inside, CountDownLatch leave) {
        return executor.submit(Operation.of("blocker", context -> {
                    inside.countDown();
                    leave.await();
                    return true;
                })
                .withId("blocker")
                .withKey("key"));
    }

    @Test
    void whoWaitsForAKeyThatIsJustGivenBackGetsIt() throws Exception {
        play(Operation.of("nested", context -> 1).withKey("key"));
    }

    @Test
    void whoDependsOnOneThatJustEndsBegins() throws Exception {
        play(Operation.of("nested", context -> 1).dependsOn("blocker"));
    }

    private void play(Operation<Integer> nested) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            CountDownLatch inside = new CountDownLatch(1);
            CountDownLatch leave = new CountDownLatch(1);
            OperationHandle<Boolean> blocker = submitBlocker(inside, leave);
            inside.await();
            OperationHandle<Integer> outer = executor.submit(Operation.of("outer", context -> {
                leave.countDown();
                return context.execute(nested);
            }));
            assertSucceeds(outer);
            assertSucceeds(blocker);
        }
    }

    @Test
    void aKeyThatTwoThreadsOfOneTurnWantedIsFreeAfterwards() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            CountDownLatch inside = new CountDownLatch(1);
            CountDownLatch leave = new CountDownLatch(1);
            OperationHandle<Boolean> blocker = submitBlocker(inside, leave);
            inside.await();
            OperationHandle<Integer> outer = executor.submit(Operation.of("outer", context -> {
                List<Future<Integer>> both = new ArrayList<>();
                for (int i = 0; i < 2; i++) {
                    both.add(others.submit(() ->
                            context.execute(Operation.of("nested", nested -> 1).withKey("key"))));
                }
                leave.countDown();
                int sum = 0;
                for (Future<Integer> one : both) {
                    sum += one.get();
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
