package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.RowSweep;
import io.coordination.jdbc.internal.schema.TableFormat;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("integration")
class RowSweepTests {

    private static final int ROWS = 11_000;

    @ParameterizedTest
    @StoreSource
    void unusedRowsOfAllPagesAreDeleted(RealDatabase server) {
        Database database = Database.of(server.dataSource(), Duration.ofMinutes(1), Database.Explainer.NONE);
        database.run(jdbc -> {
            jdbc.execute("create table swept (id varchar(64) primary key, used integer not null)");
            jdbc.execute(IntStream.range(0, ROWS)
                    .mapToObj(i -> "('" + TableFormat.digest(List.of("" + i)) + "', " + i % 4 + ")")
                    .collect(Collectors.joining(", ", "insert into swept values ", "")));
        });
        assertThat(RowSweep.hasRows(database, "swept", ROWS)).isTrue();

        assertThat(new RowSweep(database, "swept", dialect -> new Sql("used = ?", 0)).run())
                .isEqualTo(ROWS / 4);

        assertThat(RowSweep.hasRows(database, "swept", ROWS / 4 * 3)).isTrue();
        assertThat(RowSweep.hasRows(database, "swept", ROWS / 4 * 3 + 1)).isFalse();
        assertThat(new JdbcTemplate(server.dataSource()).queryForObject("select min(used) from swept", Integer.class))
                .isOne();
    }
}
