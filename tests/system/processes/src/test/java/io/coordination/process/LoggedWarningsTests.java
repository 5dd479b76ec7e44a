package io.coordination.process;

import static io.coordination.process.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.util.FileSystemUtils;

/** Tests the log of an application that uses every feature. */
@EnabledOnOs(OS.LINUX)
class LoggedWarningsTests {

    private static final Path LOGS = Path.of("target", "processes", "warnings");
    private static final int FEATURES = 10;

    private static final List<String> SETTINGS = List.of(
            "--spring.application.name=shop",
            // This application means each instance to archive every message
            "--logging.level.io.coordination.exactly-once.archive=error",
            "--coordination.jdbc.initialize-schema=always",
            "--coordination.caches.names=prices",
            "--coordination.peers.address=localhost",
            "--logging.pattern.console=%p %m%n");

    /**
     * A renewal that is unanswered for a twelfth of its lease is rightly logged. So the leases that are held throughout
     * are long enough to allow the 5 s that any call of the store may take. The others have their default.
     */
    private static final Map<String, Object> LEASES = Map.of(
            "coordination.locks.lease", "10s",
            "coordination.locks.names.coordination-outbox.lease", "1m",
            "coordination.election.groups.poller.lease", "1m");

    @Test
    @Timeout(300)
    void onlyAKillCausesWarnings() throws Exception {
        FileSystemUtils.deleteRecursively(LOGS);
        try (Applications shop = new Applications("warnings", Store.POSTGRESQL::startDatabase, SETTINGS)) {
            shop.jdbc.execute("create table work (id bigint generated always as identity, feature text, node text)");
            shop.jdbc.execute("alter database postgres set idle_in_transaction_session_timeout = '10s'");
            start(shop, "old");
            start(shop, "new");
            shop.stop("old");
            start(shop, "killed");
            assertThat(warnings("old", "new", "killed")).isEmpty();

            shop.kill("killed");
            awaitAllFeatures(shop, "new");
            shop.stop("new");

            assertThat(warnings("new"))
                    .allMatch(line -> line.contains("killed"))
                    .map(line -> line.replaceAll("[0-9a-f-]{36}|\\d+", ""))
                    .doesNotHaveDuplicates();
            assertThat(Files.readString(LOGS.resolve("new.log"))).doesNotContain("coordination.peers.port", " PT");
        }
    }

    private static void start(Applications shop, String node) throws IOException {
        shop.start(AllFeaturesInstance.class, node, LEASES);
        awaitAllFeatures(shop, node);
    }

    private static void awaitAllFeatures(Applications shop, String node) {
        shop.awaitRows("work", 30, node);
        long lastId = shop.queryLong("select max(id) from work");
        await(
                "all features work",
                () -> shop.queryLong("select count(distinct feature) from work where id > ?", lastId) >= FEATURES);
    }

    private static List<String> warnings(String... nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes) {
            lines.addAll(Files.readAllLines(LOGS.resolve(node + ".log")));
        }
        lines.removeIf(line -> !line.startsWith("WARN") && !line.startsWith("ERROR"));
        return lines;
    }
}
