package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class EffectQueueTests {

    private static final int THREADS = 4;
    private static final int EFFECTS_PER_THREAD = 20_000;

    private final EffectQueue queue = new EffectQueue();

    @Test
    void effectsRunSequentiallyInPerThreadOrder() throws Exception {
        AtomicBoolean busy = new AtomicBoolean();
        AtomicBoolean overlapped = new AtomicBoolean();
        // Deliberately not volatile: the queue guarantees that each effect sees the writes of the previous one
        int[] lastNumberByThread = new int[THREADS];
        boolean[] outOfOrder = {false};
        CountDownLatch start = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < THREADS; t++) {
            int thread = t;
            threads.add(new Thread(() -> {
                awaitUninterruptibly(start);
                for (int i = 1; i <= EFFECTS_PER_THREAD; i++) {
                    int number = i;
                    queue.add(() -> {
                        overlapped.compareAndSet(false, !busy.compareAndSet(false, true));
                        outOfOrder[0] |= lastNumberByThread[thread] != number - 1;
                        lastNumberByThread[thread] = number;
                        busy.set(false);
                    });
                    queue.run();
                }
            }));
        }
        threads.forEach(Thread::start);
        start.countDown();
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(overlapped).isFalse();
        assertThat(outOfOrder[0]).isFalse();
        assertThat(lastNumberByThread).containsOnly(EFFECTS_PER_THREAD);
    }

    @Test
    void nestedEffectRunsAfterCurrentEffect() {
        List<String> order = new ArrayList<>();
        queue.add(() -> {
            queue.add(() -> order.add("inner"));
            queue.run();
            order.add("outer");
        });
        queue.run();

        assertThat(order).containsExactly("outer", "inner");
    }

    @Test
    void failingEffectDoesNotStopLaterEffects() {
        List<String> order = new ArrayList<>();
        queue.add(() -> {
            throw new IllegalStateException("on purpose");
        });
        queue.add(() -> order.add("second"));
        queue.run();
        queue.add(() -> order.add("third"));
        queue.run();

        assertThat(order).containsExactly("second", "third");
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
