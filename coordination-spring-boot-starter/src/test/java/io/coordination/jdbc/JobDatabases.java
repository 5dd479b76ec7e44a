package io.coordination.jdbc;

import java.util.HashMap;
import java.util.Map;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Databases for applications with jobs and a pool of their own. They are apart from those of other tests, on the same servers. */
public final class JobDatabases {

    private static final Map<String, String> URLS = new HashMap<>();

    private JobDatabases() {}

    /** Returns the address with the user, for H2, POSTGRESQL, MARIADB or MYSQL. */
    public static synchronized String url(String database) {
        return URLS.computeIfAbsent(database, name -> create(RealDatabase.valueOf(name)));
    }

    private static String create(RealDatabase database) {
        if (database == RealDatabase.H2) {
            return "jdbc:h2:mem:jobs;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000";
        }
        new JdbcTemplate(database.dataSource()).execute("create database jobs");
        if (database.unpooled() instanceof PGSimpleDataSource postgres) {
            return "jdbc:postgresql://localhost:" + postgres.getPortNumbers()[0] + "/jobs?user=postgres";
        }
        return database.url().replace("/coordination", "/jobs");
    }
}
