package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.springframework.jdbc.core.JdbcTemplate;

/** One update to take and one to give back, and nothing else. For one client of a name. */
final class RawStatements implements Locks {

    private final Database database;
    private final HikariDataSource pool;

    RawStatements(Database database, int names) {
        this.database = database;
        this.pool = database.pool();
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table raw (name varchar(64) primary key, owner varchar(64) not null)");
        for (int i = 0; i < names; i++) {
            jdbc.update("insert into raw values (?, '')", Load.name(i));
        }
    }

    @Override
    public long calls() {
        return database.calls();
    }

    @Override
    public Client client(int instance) {
        return new Client() {
            private String held = "";

            @Override
            public void take(String name) throws SQLException {
                write("me", name, "");
                held = name;
            }

            @Override
            public void giveBack() throws SQLException {
                write("", held, "me");
            }
        };
    }

    private void write(String owner, String name, String before) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement update =
                        connection.prepareStatement("update raw set owner = ? where name = ? and owner = ?")) {
            update.setString(1, owner);
            update.setString(2, name);
            update.setString(3, before);
            update.executeUpdate();
        }
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
