package io.coordination.process;

import io.coordination.process.Line.Kind;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.TransitionResult;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** Repeatedly changes one state that all instances share. */
class StateLoad {

    private enum Light {
        OFF,
        ON
    }

    private static final StateDefinition<Light, String> DEFINITION = StateDefinition.<Light, String>named("lamp")
            .initial(Light.OFF)
            .transition(Light.OFF, Light.ON, transition -> transition.on("press"))
            .transition(Light.ON, Light.OFF, transition -> transition.on("press"))
            .build();

    private static final int MAX_PAUSE_MILLIS = 200;

    private final AtomicStateManager<Light, String> lamp;
    private final Reporter reporter;
    private final Random random;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread worker = new Thread(this::toggleUntilStopped, "state");

    StateLoad(SharedStates states, Reporter reporter, @Value("${process.seed}") long seed) {
        this.lamp = states.of(DEFINITION, "hall");
        this.reporter = reporter;
        this.random = new Random(seed);
    }

    @EventListener
    void onApplicationReady(ApplicationReadyEvent event) {
        worker.start();
    }

    /** Waits for the last change, because the database is closed afterwards. */
    @EventListener
    void onContextClosed(ContextClosedEvent event) throws InterruptedException {
        stopped.countDown();
        worker.join();
    }

    private void toggleUntilStopped() {
        try {
            while (!stopped.await(random.nextInt(MAX_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
                TransitionResult<Light> result = lamp.fire("press");
                if (result.isDone()) {
                    reporter.report(Kind.CHANGED, String.valueOf(result.version()));
                }
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, "state: " + failure);
        }
    }
}
