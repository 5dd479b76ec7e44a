package io.coordination.migration;

import io.coordination.jdbc.ScriptGenerator;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.util.function.SingletonSupplier;

/** The database servers for which scripts exist. Each starts when a test first needs it, and stops with the JVM. */
enum Server {
    H2 {
        @Override
        String createDatabase(String name) {
            return "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;DEFAULT_LOCK_TIMEOUT=60000;USER=sa";
        }
    },
    POSTGRESQL {
        @Override
        String createDatabase(String name) {
            PGSimpleDataSource database = Postgres.start();
            return "jdbc:postgresql://localhost:%d/%s?user=postgres"
                    .formatted(database.getPortNumbers()[0], database.getDatabaseName());
        }
    },
    MARIADB {
        private final SingletonSupplier<String> url =
                SingletonSupplier.of(() -> CompleteMariaDb.start().getUrl());

        @Override
        String createDatabase(String name) {
            return url.obtain().replace("/coordination?", "/" + name + "?");
        }
    },
    MYSQL {
        @Override
        String createDatabase(String name) {
            // Liquibase's own history table has no primary key
            return MySql.url(name) + "&sessionVariables=sql_require_primary_key=off";
        }
    };

    /** The releases that have a script. */
    static final List<String> RELEASES = new ScriptGenerator(TableChange.ALL).releases();

    private static final AtomicInteger DATABASE_COUNTER = new AtomicInteger();

    /** Creates a database, and returns its URL including the user. */
    abstract String createDatabase(String name);

    Database createEmptyDatabase() {
        return new Database(this, createDatabase("shop" + DATABASE_COUNTER.incrementAndGet()));
    }

    String allTablesScript() {
        return "io/coordination/jdbc/" + folder() + "/R__coordination_tables.sql";
    }

    String releaseScript(String release) {
        return "io/coordination/jdbc/releases/" + folder() + "/" + release + ".sql";
    }

    private String folder() {
        return name().toLowerCase(Locale.ROOT);
    }
}
