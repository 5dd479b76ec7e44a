package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Registry;
import io.coordination.support.server.RealRedis;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ClusterNameTests {
    private static final String WARNING = "joins the cluster \"default\"";

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=redis")
            .withBean(
                    RedisConnectionFactory.class,
                    () -> new LettuceConnectionFactory(
                            "localhost", RealRedis.connections().getPort()))
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    RedisLocksAutoConfiguration.class,
                    DataSourceAutoConfiguration.class));

    /** Starts the application, and creates its registry as the first use of links would. */
    private void start(String... properties) {
        contextRunner.withPropertyValues(properties).run(app -> app.getBeansOfType(Registry.class));
    }

    @Test
    void missingApplicationNameLogsAWarning(CapturedOutput output) {
        start();
        assertThat(output).containsOnlyOnce(WARNING).contains("Set spring.application.name");
    }

    @Test
    void emptyJdbcApplicationPropertyLogsAWarning(CapturedOutput output, @TempDir Path folder) {
        start(
                "coordination.store=jdbc",
                "spring.application.name=shop",
                "coordination.jdbc.application=",
                "coordination.jdbc.initialize-schema=always",
                "spring.datasource.url=jdbc:h2:file:" + folder.resolve("shop"));
        assertThat(output).containsOnlyOnce(WARNING).contains("Set coordination.peers.cluster");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.application.name=shop",
                "coordination.peers.cluster=shop",
                "coordination.redis.prefix=shop",
                "coordination.peers.enabled=false",
                "coordination.store=jdbc"
            })
    void noWarningWhenNoClusterCanBeJoinedByAccident(String property, CapturedOutput output) {
        start(property);
        assertThat(output).doesNotContain(WARNING);
    }
}
