package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests closing a synchronizer while real threads are running handlers. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SynchronizerCloseTests {

    private final CountDownLatch handlerStarted = new CountDownLatch(1);
    private final CountDownLatch handlerRelease = new CountDownLatch(1);
    private final AtomicReference<String> outcome = new AtomicReference<>();

    @Test
    void closeWaitsForARunningHandler() throws InterruptedException {
        CrossInstanceSynchronizer synchronizer = start(Duration.ofMinutes(1));
        Thread closingThread = new Thread(synchronizer::close);
        closingThread.start();
        while (closingThread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        handlerRelease.countDown();
        closingThread.join();
        assertThat(outcome).hasValue("done");
    }

    @Test
    void handlerExceedingTheTimeoutIsInterrupted() throws InterruptedException {
        start(Duration.ofMillis(10)).close();
        while (outcome.get() == null) {
            Thread.onSpinWait();
        }
        assertThat(outcome).hasValue("interrupted");
    }

    private CrossInstanceSynchronizer start(Duration shutdownTimeout) throws InterruptedException {
        CrossInstanceSynchronizer synchronizer = new SynchronizerBuilder(new ProcessId("here", 1), new TextCodec())
                .farewell(shutdownTimeout)
                .build();
        synchronizer.subscribe(Subscriber.of("seats", String.class, message -> {
            handlerStarted.countDown();
            try {
                handlerRelease.await();
                outcome.set("done");
            } catch (InterruptedException interrupted) {
                outcome.set("interrupted");
            }
        }));
        synchronizer.start();
        Object unused = synchronizer.publish("seats", "A-12");
        handlerStarted.await();
        return synchronizer;
    }

    private static final class TextCodec implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
