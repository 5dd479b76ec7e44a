package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.Assert;

@Tag("integration")
class StartGateTests {

    private final StartGate gate = new StartGate();
    private final List<String> events = new CopyOnWriteArrayList<>();

    private CoordinationLifecycle holdBack(Runnable start) {
        CoordinationLifecycle component = new CoordinationLifecycle(0)
                .behind(gate)
                .onFirstStart(start)
                .onPause(() -> CompletableFuture.completedFuture(events.add("stopped")));
        component.start();
        return component;
    }

    @Test
    void stopWaitsForARetryInProgress() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<String> retry = new CompletableFuture<>();
        CoordinationLifecycle component = holdBack(() -> {
            Assert.state(attempts.incrementAndGet() > 1, "Broken");
            events.add(retry.join());
        });
        gate.open();
        await().until(() -> attempts.get() == 2);

        Thread stop = new Thread(component::stop);
        stop.start();
        await().until(() -> stop.getState() == Thread.State.WAITING || !stop.isAlive());
        retry.complete("started");
        stop.join();

        assertThat(events).containsExactly("started", "stopped");
    }

    @Test
    void failedStartIsNotRepeatedOnceTheStopHasBegun() {
        holdBack(() -> {
            events.add("attempt");
            throw new IllegalStateException("Broken");
        });
        CoordinationLifecycle later = holdBack(() -> {});
        assertThatThrownBy(gate::openAndAwait).hasRootCauseMessage("Broken");

        later.stop();
        events.clear();

        assertThatThrownBy(gate::openAndAwait).hasRootCauseMessage("Broken");
        assertThat(events).isEmpty();
    }

    @Test
    void errorCountsAsAFailure() {
        CoordinationLifecycle component = holdBack(() -> {
            throw new NoClassDefFoundError("Missing");
        });

        assertThatThrownBy(gate::openAndAwait).hasCauseInstanceOf(NoClassDefFoundError.class);
        component.stop();
    }
}
