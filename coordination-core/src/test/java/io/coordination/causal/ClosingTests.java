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
class ClosingTests {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicReference<String> outcome = new AtomicReference<>();

    @Test
    void closeWaitsForARunningHandler() throws InterruptedException {
        CrossInstanceSynchronizer messages = start(Duration.ofMinutes(1));
        Thread closing = new Thread(messages::close);
        closing.start();
        while (closing.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        release.countDown();
        closing.join();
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
        CrossInstanceSynchronizer messages = new SynchronizerBuilder(new ProcessId("here", 1), new TextCodec())
                .farewell(shutdownTimeout)
                .build();
        messages.subscribe(Subscriber.of("seats", String.class, message -> {
            started.countDown();
            try {
                release.await();
                outcome.set("done");
            } catch (InterruptedException interrupted) {
                outcome.set("interrupted");
            }
        }));
        messages.start();
        Object unused = messages.publish("seats", "A-12");
        started.await();
        return messages;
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
