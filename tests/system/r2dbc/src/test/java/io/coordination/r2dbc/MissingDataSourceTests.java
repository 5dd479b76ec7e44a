package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * Verifies that features that need a JDBC transaction fail at startup. {@link WithStarterJdbcTests} applies the advice
 * from the error message.
 */
@ExtendWith(OutputCaptureExtension.class)
class MissingDataSourceTests {

    private static final String ADVICE = "a JdbcTransactionManager and a @Primary R2dbcTransactionManager as beans";
    private static final String URL = Postgres.create("features").r2dbcUrl();

    @ParameterizedTest
    @ValueSource(
            classes = {
                JdbcFeatures.FencingGuardUser.class,
                JdbcFeatures.SharedStatesUser.class,
                JdbcFeatures.ExactlyOnce.class,
                JdbcFeatures.Durable.class
            })
    void featureReportsTheBeansItNeeds(Class<?> feature, CapturedOutput output) {
        assertThatException().isThrownBy(Bank.withUrl(URL).sources(feature)::run);
        assertThat(output).contains(ADVICE);
    }

    @Test
    void durableTopicReportsTheBeansItNeeds(CapturedOutput output) {
        assertThatException().isThrownBy(Bank.withUrl(URL, JdbcFeatures.DURABLE_TOPIC)::run);
        assertThat(output).contains(ADVICE);
    }
}
