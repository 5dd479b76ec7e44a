package io.coordination.jdbc.internal.connection;

import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A source of connections in auto-commit mode, outside the caller's transaction. Thread-safe. */
public interface Connections {

    /** Renewals have a reserved connection, if the source can reserve one. */
    enum Purpose {
        RENEWAL,
        /** Changes nothing, and may be repeated. So it needs no check of an idle connection before it. */
        READ,
        OTHER
    }

    /** @param timeout the network timeout of the connection */
    <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException;

    /** See {@link io.coordination.lock.LeaseStore#bottleneck}. */
    default @Nullable String describeBottleneck() {
        return null;
    }
}
