package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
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

    /** Returns a connection that the caller may keep, and must close. */
    Connection open() throws SQLException;

    /**
     * Returns connections that certainly lead where the data source leads now, even if its pool is no longer the given one. They may have to wait for that pool. The calling thread must have no tenant.
     */
    Connections confirmedSince(Origin former);

    /** Returns the data source of the application that decides where the connections lead. */
    DataSource dataSource();

    /** See {@link io.coordination.lock.LeaseStore#bottleneck}. */
    @Nullable
    String describeBottleneck();
}
