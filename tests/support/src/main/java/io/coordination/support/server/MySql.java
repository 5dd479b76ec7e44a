package io.coordination.support.server;

import java.nio.file.Path;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The installed MySQL server, which starts once and stops with the JVM. Only system tests may use it, with Connector/J
 * on the classpath.
 */
public final class MySql {

    /**
     * Append this to the columns of a test table that has no primary key, which this server requires. Other databases
     * ignore it.
     */
    public static final String INVISIBLE_PRIMARY_KEY = " /*!80023 , id serial invisible primary key */";

    private static final String BASE_URL = "jdbc:mysql://127.0.0.1:%d/";
    private static final String OPTIONS = "?sslMode=DISABLED&allowPublicKeyRetrieval=true";

    private static int port;

    private MySql() {}

    /** Returns the URL of a database, with user and password. The first connection creates the database. */
    public static String url(String database) {
        return urlPattern(database).formatted(port());
    }

    /** Returns the same URL with {@code %d} in place of the port, so that connections can go through a proxy. */
    public static String urlPattern(String database) {
        return BASE_URL + database + OPTIONS + "&user=shop&password=secret&createDatabaseIfNotExist=true";
    }

    public static synchronized int port() {
        if (port == 0) {
            port = start();
        }
        return port;
    }

    private static int start() {
        Path mysqld = ServerProgram.MYSQL.find();
        DatabaseProcess process = new DatabaseProcess("mysql");
        String dataDirOption = "--datadir=" + process.directory().resolve("data");
        // Commits must be visible to other connections, but need not survive a power failure
        String noFlushOption = "--innodb-flush-method=nosync";
        String noDoubleWriteOption = "--innodb-doublewrite=off";
        String smallLogOption = "--innodb-redo-log-capacity=16M";
        process.initialize(
                mysqld,
                "--no-defaults",
                "--initialize-insecure",
                dataDirOption,
                noFlushOption,
                noDoubleWriteOption,
                smallLogOption);
        int freePort = FreePort.find();
        String rootUrl = BASE_URL.formatted(freePort) + OPTIONS + "&user=root";
        process.start(
                rootUrl,
                mysqld,
                "--no-defaults",
                dataDirOption,
                noFlushOption,
                noDoubleWriteOption,
                smallLogOption,
                // These threads spin while they wait
                "--innodb-log-writer-threads=off",
                "--innodb-flush-log-at-trx-commit=0",
                "--sync-binlog=0",
                "--bind-address=127.0.0.1",
                "--port=" + freePort,
                "--socket=socket",
                "--mysqlx=off",
                "--performance-schema=off",
                // Settings that some hosted servers use
                "--sql-require-primary-key=on",
                "--default-time-zone=+05:45");
        JdbcTemplate root = new JdbcTemplate(new DriverManagerDataSource(rootUrl));
        root.execute("create user shop identified with caching_sha2_password by 'secret'");
        root.execute("grant all on *.* to shop");
        return freePort;
    }
}
