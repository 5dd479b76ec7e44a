package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DashboardTests {

    private final JsonNode dashboard = DeploymentFiles.dashboard();

    @Test
    void queriesAreValidPromQl(@TempDir Path tempDir) throws IOException, InterruptedException {
        List<Map<String, String>> rules = dashboard.findValuesAsString("expr").stream()
                // Grafana substitutes these variables
                .map(query -> query.replaceAll("\\$__(range|rate_interval)", "5m"))
                .map(query -> Map.of("record", "query", "expr", query))
                .distinct()
                .toList();
        Path file = tempDir.resolve("queries.json");
        // promtool reads YAML, which is a superset of JSON
        new JsonMapper().writeValue(file, Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));

        assertThat(rules).hasSizeGreaterThan(20);
        Promtool.assertAccepts(file, "check", "rules", "--lint=none");
    }

    @Test
    void hasNoInstallationSpecificIds() {
        assertThat(dashboard.path("panels").findParents("uid"))
                .isNotEmpty()
                .allSatisfy(source -> assertThat(source.path("uid").asString()).isEqualTo("${datasource}"));
        assertThat(dashboard.has("id")).isFalse();
    }

    @Test
    void eachPanelHasADescription() {
        assertThat(dashboard.path("panels"))
                .filteredOn(panel -> !panel.path("type").asString().equals("row"))
                .isNotEmpty()
                .allSatisfy(panel ->
                        assertThat(panel.path("description").asString("")).isNotBlank());
    }
}
