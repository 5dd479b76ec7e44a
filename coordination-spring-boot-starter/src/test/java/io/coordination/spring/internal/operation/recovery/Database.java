package io.coordination.spring.internal.operation.recovery;

import io.coordination.jdbc.SharedServers;
import io.coordination.support.server.FreePort;
import io.coordination.support.server.MySql;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.tools.Server;

/** Databases that the instances access over TCP. */
enum Database {
    POSTGRESQL("jdbc:postgresql://localhost:%d/journal?user=postgres") {
        @Override
        int start() {
            return SharedServers.createDatabase(name(), "journal");
        }
    },
    MARIADB("jdbc:mariadb://localhost:%d/journal?user=root") {
        @Override
        int start() {
            return SharedServers.createDatabase(name(), "journal");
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

    /** Creates the database, and returns the port of its server. */
    abstract int start() throws SQLException;

    String url(int port) {
        return url.formatted(port);
    }
}
