package io.coordination.sample.page.browser;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An operation that runs until it is closed, and a second operation that is queued behind it. */
final class BlockedOperation implements AutoCloseable {

    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final List<OperationHandle<?>> handles;

    BlockedOperation(AtomicOperationExecutor operations) {
        Operation<String> held =
                Operation.ofAsync("purchase", context -> end).withKey("held").withTimeout(null);
        handles = List.of(operations.submit(held), operations.submit(held));
    }

    @Override
    public void close() {
        end.complete("done");
        handles.forEach(operation -> operation.settled().join());
    }
}
