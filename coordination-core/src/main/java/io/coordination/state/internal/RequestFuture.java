package io.coordination.state.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The result of an asynchronous request. Refuses the endless wait of the entity's own action or listener. */
public final class RequestFuture<T> extends CompletableFuture<T> {

    private final TurnQueue turns;

    public RequestFuture(TurnQueue turns) {
        this.turns = turns;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new RequestFuture<>(turns);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuseEndlessWait();
        return super.get();
    }

    @Override
    public T join() {
        refuseEndlessWait();
        return super.join();
    }

    private void refuseEndlessWait() {
        if (!isDone() && turns.findRunning() != null) {
            throw new IllegalStateException("An action or a listener must not wait for a request to its own entity,"
                    + " because that runs after the current transition. Add a callback to the future instead.");
        }
    }
}
