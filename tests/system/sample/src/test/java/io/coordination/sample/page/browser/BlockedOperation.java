package io.coordination.sample.page.browser;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An operation that runs until it is closed, and a second operation that is queued behind it. */
final class BlockedOperation implements AutoCloseable {

    private final CompletableFuture<String> completion = new CompletableFuture<>();
    private final List<OperationHandle<?>> handles;

    BlockedOperation(AtomicOperationExecutor executor) {
        Operation<String> blocking = Operation.ofAsync("purchase", context -> completion)
                .withKey("held")
                .withTimeout(null);
        handles = List.of(executor.submit(blocking), executor.submit(blocking));
    }

    @Override
    public void close() {
        completion.complete("done");
        handles.forEach(operation -> operation.settled().join());
    }
}
