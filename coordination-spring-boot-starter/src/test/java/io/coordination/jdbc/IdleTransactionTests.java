package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.support.server.MySql;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** MySQL has one timeout for all idle sessions, so the starter lowers it during its own transactions. */
@Tag("system")
class IdleTransactionTests {

    @Test
    void mySqlEndsAnIdleTransactionOfTheStarterButKeepsItsIdleConnection() {
        DataSource source = new DriverManagerDataSource(MySql.url("idle"));
        JdbcTemplate other = new JdbcTemplate(source);
        other.execute("create table mark (id varchar(8) primary key)");
        try (var connections =
                OwnConnections.of(source).share(Priority.CALLER, "mark").retain()) {
            Database database = new Database(connections, Duration.ofSeconds(30), Database.Explainer.NONE);
            Sql insert = new Sql("insert into mark values ('a')");

            assertThatException()
                    .isThrownBy(() -> database.inOwnTransaction(Dialect::beginBulkStatements, statements -> {
                        statements.execute(insert);
                        statements.send();
                        return other.update(insert.text());
                    }));
            assertThat(other.queryForList("select id from mark")).hasSize(1);

            for (Sql sql : List.of(insert, new Sql("delete from mark"))) {
                Throwable unused = catchThrowable(() ->
                        database.inOwnTransaction(Dialect::beginBulkStatements, statements -> statements.count(sql)));
                database.run(jdbc -> assertThat(jdbc.queryForObject("select @@wait_timeout", Integer.class))
                        .isEqualTo(90));
            }
        }
    }
}
