package io.coordination.jdbc;

import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import java.util.HashMap;
import java.util.Map;

/**
 * Provides databases for test applications that have scheduled jobs and their own connection pool. They run on the same
 * servers as the databases of other tests, but are separate from them.
 */
public final class JobDatabases {

    private static final Map<String, String> URLS = new HashMap<>();

    private JobDatabases() {}

    /** Returns the JDBC URL, including the user, for H2, POSTGRESQL, MARIADB or MYSQL. */
    public static synchronized String url(String database) {
        return URLS.computeIfAbsent(database, name -> create(RealDatabase.valueOf(name)));
    }

    private static String create(RealDatabase database) {
        return switch (database) {
            case H2 -> "jdbc:h2:mem:jobs;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000";
            case POSTGRESQL -> Postgres.start().getUrl() + "&user=postgres";
            case MARIADB -> MariaDb.database("jobs").getUrl();
            case MYSQL -> MySql.url("jobs");
        };
    }
}
