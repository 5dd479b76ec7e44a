package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Runs a call on a thread without thread-locals, so that a data source cannot choose the database of the caller's tenant. */
final class WithoutTenant {

    private static final Executor WORKERS = Workers.onDemand("coordination-connections");

    private WithoutTenant() {}

    /** Waits uninterruptibly, because a connection that arrives later would never be closed. */
    static <T> T call(SqlCall<T> call) throws SQLException {
        try {
            return start(call).join();
        } catch (CompletionException wrapper) {
            if (wrapper.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw wrapper.getCause() instanceof RuntimeException failure ? failure : wrapper;
        }
    }

    static <T> CompletableFuture<T> start(SqlCall<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        WORKERS.execute(() -> {
            try {
                result.complete(call.run());
            } catch (SQLException | RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }
}
