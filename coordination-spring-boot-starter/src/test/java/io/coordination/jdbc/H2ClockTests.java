package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.dialect.Dialect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class H2ClockTests {

    @ParameterizedTest
    @CsvSource({
        "UTC,Regular",
        "Asia/Kathmandu,Regular",
        "America/St_Johns,PostgreSQL",
        "Pacific/Apia,MySQL",
        "Europe/Berlin,MSSQLServer"
    })
    void returnsEpochMicrosInEveryZoneAndMode(String zone, String mode) {
        JdbcTemplate jdbc =
                new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:;MODE=" + mode + ";TIME ZONE=" + zone));
        String difference =
                "select " + Dialect.ofUrl("jdbc:h2:").now() + " - extract(epoch from current_timestamp) * 1000000";
        assertThat(jdbc.queryForObject(difference, Long.class)).isZero();
    }
}
