package io.coordination.journal;

import io.coordination.jdbc.MariaDb;
import io.coordination.jdbc.MySql;
import io.coordination.jdbc.Postgres;
import io.coordination.stomp.FreePort;
import java.net.URI;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.tools.Server;

/** Database servers that the instances access over TCP. Each stops when the JVM exits. */
enum Database {
    POSTGRESQL("jdbc:postgresql://localhost:%d/postgres?user=postgres") {
        @Override
        int start() {
            return Postgres.start().getPortNumbers()[0];
        }
    },
    MARIADB("jdbc:mariadb://localhost:%d/coordination?user=root&createDatabaseIfNotExist=true") {
        @Override
        int start() {
            return URI.create(MariaDb.start().getUrl().substring("jdbc:".length()))
                    .getPort();
        }
    },
    MYSQL(MySql.urlPattern("journal")) {
        @Override
        int start() {
            return MySql.port();
        }
    },
    H2("jdbc:h2:tcp://localhost:%d/mem:journal;USER=sa") {
        @Override
        int start() throws SQLException {
            DriverManager.getConnection("jdbc:h2:mem:journal;USER=sa;DB_CLOSE_DELAY=-1")
                    .close();
            return Server.createTcpServer("-tcpPort", String.valueOf(FreePort.find()), "-tcpDaemon")
                    .start()
                    .getPort();
        }
    };

    private final String url;

    Database(String url) {
        this.url = url;
    }

    /** Starts the server and returns its port. */
    abstract int start() throws SQLException;

    String url(int port) {
        return url.formatted(port);
    }
}
