package io.coordination.sample.page.browser;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An operation that runs until it is closed, and one that waits for its turn meanwhile. */
final class HeldTurn implements AutoCloseable {

    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final List<OperationHandle<?>> all;

    HeldTurn(AtomicOperationExecutor operations) {
        Operation<String> held =
                Operation.ofAsync("purchase", turn -> end).withKey("held").withTimeout(null);
        all = List.of(operations.submit(held), operations.submit(held));
    }

    @Override
    public void close() {
        end.complete("done");
        all.forEach(operation -> operation.settled().join());
    }
}
