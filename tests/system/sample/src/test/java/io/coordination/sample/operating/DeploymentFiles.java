package io.coordination.sample.operating;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the files in the {@code deployment} directory, and the operating guide. */
final class DeploymentFiles {

    static final Path FOLDER = Path.of("../../..", "deployment");
    static final Path GUIDE = Path.of("../../..", "docs", "production", "runbook.md");

    private static final JsonMapper JSON = new JsonMapper();

    private DeploymentFiles() {}

    static Stream<JsonNode> alerts() {
        return readYaml("prometheus/coordination.rules.yml")
                .get(0)
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream());
    }

    static JsonNode dashboard() {
        return JSON.readTree(read(FOLDER.resolve("grafana/coordination.json")));
    }

    /** Parses all YAML documents of a file. */
    static List<JsonNode> readYaml(String file) {
        List<JsonNode> documents = new ArrayList<>();
        new Yaml().loadAll(read(FOLDER.resolve(file))).forEach(document -> documents.add(JSON.valueToTree(document)));
        return documents;
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
