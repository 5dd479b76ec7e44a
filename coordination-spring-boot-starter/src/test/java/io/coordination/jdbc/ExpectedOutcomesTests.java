package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.dialect.Sql;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Outcomes that the starter expects must not raise SQL errors, which servers and drivers log. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ExpectedOutcomesTests {

    @ParameterizedTest
    @StoreSource({"MARIADB, false", "MARIADB, true", "MYSQL, false", "MYSQL, true"})
    void duplicateIsNoErrorAndKeepsTheLastInsertId(
            RealDatabase server, boolean useAffectedRows, CapturedOutput output) {
        SingleConnectionDataSource connection =
                new SingleConnectionDataSource(server.url() + "&useAffectedRows=" + useAffectedRows, true);
        try {
            Database.of(connection, Duration.ofMinutes(1), Database.Explainer.NONE)
                    .run(jdbc -> {
                        jdbc.execute("create temporary table calls (id varchar(8) primary key)");
                        assertThat(jdbc.dialect()
                                        .insertIfAbsent(jdbc, new Sql("insert into calls values ('a'), ('b')")))
                                .isEqualTo(2);
                        assertThat(jdbc.dialect().insertIfAbsent(jdbc, new Sql("insert into calls values ('a')")))
                                .isZero();
                        jdbc.execute("do last_insert_id(4711)");

                        assertThat(jdbc.dialect()
                                        .insertIfAbsent(jdbc, new Sql("insert into calls values ('b'), ('c')")))
                                .isLessThan(2);
                        assertThat(jdbc.dialect().insertIfAbsent(jdbc, new Sql("insert into calls values ('d')")))
                                .isOne();
                        assertThat(jdbc.queryForObject("select last_insert_id()", Long.class))
                                .isEqualTo(4711);
                    });
        } finally {
            connection.destroy();
        }
        assertThat(output).doesNotContain("Duplicate entry");
    }
}
