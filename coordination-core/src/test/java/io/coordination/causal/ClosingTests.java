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

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final AtomicReference<String> end = new AtomicReference<>();

    @Test
    void aHandlerEndsItsWork() throws InterruptedException {
        CrossInstanceSynchronizer messages = start(Duration.ofMinutes(1));
        Thread closing = new Thread(messages::close);
        closing.start();
        while (closing.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        mayEnd.countDown();
        closing.join();
        assertThat(end).hasValue("done");
    }

    @Test
    void oneThatTakesTooLongIsInterrupted() throws InterruptedException {
        start(Duration.ofMillis(10)).close();
        while (end.get() == null) {
            Thread.onSpinWait();
        }
        assertThat(end).hasValue("interrupted");
    }

    private CrossInstanceSynchronizer start(Duration farewell) throws InterruptedException {
        CrossInstanceSynchronizer messages = new SynchronizerBuilder(new ProcessId("here", 1), new Texts())
                .farewell(farewell)
                .build();
        messages.subscribe(Subscriber.of("seats", String.class, message -> {
            begun.countDown();
            try {
                mayEnd.await();
                end.set("done");
            } catch (InterruptedException interrupted) {
                end.set("interrupted");
            }
        }));
        messages.start();
        Object unused = messages.publish("seats", "A-12");
        begun.await();
        return messages;
    }

    private static final class Texts implements PayloadCodec {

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
