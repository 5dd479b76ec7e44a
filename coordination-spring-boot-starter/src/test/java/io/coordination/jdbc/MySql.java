package io.coordination.jdbc;

import io.coordination.process.ServerProgram;
import io.coordination.stomp.FreePort;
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
    public static final String HIDDEN_KEY = " /*!80023 , id serial invisible primary key */";

    private static final String SERVER = "jdbc:mysql://127.0.0.1:%d/";
    private static final String OPTIONS = "?sslMode=DISABLED&allowPublicKeyRetrieval=true";

    private static int port;

    private MySql() {}

    /** Returns the URL of a database, with user and password. The first connection creates the database. */
    public static String url(String database) {
        return urlPattern(database).formatted(port());
    }

    /** Returns the same URL with {@code %d} in place of the port, so that connections can go through a proxy. */
    public static String urlPattern(String database) {
        return SERVER + database + OPTIONS + "&user=shop&password=secret&createDatabaseIfNotExist=true";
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
        String data = "--datadir=" + process.folder().resolve("data");
        // Commits must be visible to other connections, but need not survive a power failure
        String noFlush = "--innodb-flush-method=nosync";
        process.initialize(mysqld, "--no-defaults", "--initialize-insecure", data, noFlush);
        int freePort = FreePort.find();
        String asRoot = SERVER.formatted(freePort) + OPTIONS + "&user=root";
        process.start(
                asRoot,
                mysqld,
                "--no-defaults",
                data,
                noFlush,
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
        JdbcTemplate root = new JdbcTemplate(new DriverManagerDataSource(asRoot));
        root.execute("create user shop identified with caching_sha2_password by 'secret'");
        root.execute("grant all on *.* to shop");
        return freePort;
    }
}
