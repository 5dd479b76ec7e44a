package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides the connection that shows where a replaced pool leads. The callers that wait for this answer may hold all connections of the pool. So after a second, a connection with the pool's settings is used instead, and is compared with the pooled one when that arrives.
 */
final class ImpatientLookup implements SqlCall<Connection> {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final WithoutTenant worker = new WithoutTenant();
    private final DataSource dataSource;
    private final SqlCall<Connection> pooled;
    private final Runnable onMismatch;

    /** @param onMismatch runs if the substitute has led to another database or schema than the pool does */
    ImpatientLookup(DataSource dataSource, SqlCall<Connection> pooled, Runnable onMismatch) {
        this.dataSource = dataSource;
        this.pooled = pooled;
        this.onMismatch = onMismatch;
    }

    @Override
    public Connection run() throws SQLException {
        CompletableFuture<Connection> request = worker.start(pooled);
        boolean isAnswered = request.handle((connection, failure) -> true)
                .completeOnTimeout(false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return isAnswered ? WithoutTenant.await(request) : bypass(request);
    }

    private Connection bypass(CompletableFuture<Connection> request) throws SQLException {
        Connection substitute = null;
        try {
            substitute = worker.call(() -> KnownDataSources.openWithSettings(dataSource, dialect -> null));
            Destination assumed = Destination.of(substitute);
            Object unused = request.thenAccept(late -> compare(late, assumed));
            return substitute;
        } catch (SQLException failure) {
            JdbcUtils.closeConnection(substitute);
            log.debug("Could not bypass the application's pool", failure);
            return WithoutTenant.await(request);
        }
    }

    private void compare(Connection late, Destination assumed) {
        try (late) {
            if (!Destination.of(late).equals(assumed)) {
                onMismatch.run();
            }
        } catch (SQLException failure) {
            onMismatch.run();
        }
    }
}
