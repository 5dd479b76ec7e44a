package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.discovery.RegistrationReader;
import io.coordination.discovery.Registry;
import io.coordination.redis.RedisRegistry;
import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class RegistriesTests {
    private static final ProcessId RUNNING_PROCESS = new ProcessId("running", 1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String FAR_FUTURE = "9000000000000000";

    private final String name = "r" + UUID.randomUUID().toString().replace("-", "");

    private static String id(int number) {
        return "%032x".formatted(number);
    }

    /** Creates a registry on a table whose migration allows nulls and long text. */
    private JdbcRegistry jdbcRegistry(DataSource database) {
        RealDatabase.runScript(
                database,
                LockTable.SCRIPT,
                sql -> sql.replace(LockTable.DEFAULT_NAME, name)
                        .replaceAll("(lock_key|next_owner) varchar\\(\\d+\\) not null", "$1 varchar(4000)")
                        .replace("token_base bigint not null", "token_base bigint"));
        return new JdbcRegistry(database, new LockTable(name), "shop", Duration.ofSeconds(30));
    }

    private RedisRegistry redisRegistry() {
        return new RedisRegistry(RealRedis.connections(), name, "shop");
    }

    private void writeToRedis(Map<String, String> fields) {
        new StringRedisTemplate(RealRedis.connections()).opsForHash().putAll(name + ":instances:shop", fields);
    }

    private static void assertSkippedWithOneWarning(Registry registry, CapturedOutput output) {
        registry.put(id(0), RUNNING_PROCESS, "details", HOUR);
        for (int i = 0; i < 2; i++) {
            assertThat(registry.list()).extracting(Registry.Entry::process).containsExactly(RUNNING_PROCESS);
        }
        assertThat(output).containsOnlyOnce("cannot be read, and is skipped").doesNotContain("\nforged");
    }

    @ParameterizedTest
    @StoreSource
    void unreadableRowsAreSkipped(RealDatabase realDatabase, CapturedOutput output) {
        JdbcRegistry registry = jdbcRegistry(realDatabase.dataSource());
        List<String> changes = List.of(
                "next_owner = 'no number'",
                "next_owner = 'node\nforged/1'",
                "next_owner = 'node/-1'",
                "next_owner = null",
                "lock_key = null",
                "lock_key = repeat('x', 4000)",
                "token_base = null",
                "token_base = -1");
        for (int i = 0; i < changes.size(); i++) {
            registry.put(id(i + 1), new ProcessId("other", i), "details", HOUR);
            new JdbcTemplate(realDatabase.dataSource())
                    .update("update " + name + " set " + changes.get(i) + " where next_owner = ?", "other/" + i);
        }
        assertSkippedWithOneWarning(registry, output);
    }

    @Test
    void unreadableFieldsAreSkipped(CapturedOutput output) {
        writeToRedis(Map.of(
                "no times", "text",
                "two lines", "1\n" + FAR_FUTURE,
                "three lines", "1\n" + FAR_FUTURE + "\nnode/1",
                "process", "1\n" + FAR_FUTURE + "\nno number\ndetails",
                "start", "9".repeat(30) + "\n" + FAR_FUTURE + "\nnode/1\ndetails",
                "expiry", "1\n" + FAR_FUTURE + "x\nnode/1\ndetails",
                "endless\nforged", "1\n" + "9".repeat(400) + "\nnode/1\ndetails",
                "huge", "1\n" + FAR_FUTURE + "\nnode/1\n" + "x".repeat(1 << 20)));
        assertSkippedWithOneWarning(redisRegistry(), output);
    }

    @Test
    void runningProcessIsFoundAmongThousandsOfFields(CapturedOutput output) {
        Map<String, String> fields = new HashMap<>();
        IntStream.range(1, 5_000).forEach(i -> fields.put(id(i), "1\n" + FAR_FUTURE + "\nleft/" + i + "\ndetails"));
        writeToRedis(fields);
        assertListIsTruncated(redisRegistry(), output);
    }

    @Test
    void runningProcessIsFoundAmongManyRows(CapturedOutput output) {
        JdbcRegistry registry = jdbcRegistry(RealDatabase.H2.dataSource());
        IntStream.range(1, 600).forEach(i -> registry.put(id(i), new ProcessId("left", i), "", Duration.ofDays(1)));
        assertListIsTruncated(registry, output);
    }

    private static void assertListIsTruncated(Registry registry, CapturedOutput output) {
        registry.put("f".repeat(32), RUNNING_PROCESS, "details", HOUR);
        assertThat(registry.list())
                .hasSize(RegistrationReader.MAXIMUM_COUNT)
                .extracting(Registry.Entry::process)
                .contains(RUNNING_PROCESS);
        assertThat(output).containsOnlyOnce("further ones are skipped");
    }
}
