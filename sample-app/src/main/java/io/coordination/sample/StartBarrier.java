package io.coordination.sample;

import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/**
 * Holds an instance after it has created its beans, and before it opens its links.
 *
 * @param reached completes when the instance has arrived here
 * @param open the instance continues when this completes
 */
record StartBarrier(CompletableFuture<Boolean> reached, CompletableFuture<Boolean> open) implements SmartLifecycle {

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void start() {
        reached.complete(true);
        open.join();
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return reached.isDone();
    }
}
