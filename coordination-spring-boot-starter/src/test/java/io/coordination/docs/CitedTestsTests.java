package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documentation cites the test for each guarantee. Verifies that all cited tests exist. */
class CitedTestsTests {

    private static final Path PROJECT = Path.of("..");

    /**
     * Matches a test class, optionally with a method, or a bare method name, which is recognized by having at least
     * five words.
     */
    private static final Pattern TEST =
            Pattern.compile("`(?:(\\w+(?:Tests|Contract))(?:\\.(\\w+))?|([a-z]+(?:[A-Z][a-z]*){4,}))`");

    @Test
    void everyTestCitedInTheDocumentationExists() throws IOException {
        Map<String, String> sources = testSources();
        String allSources = String.join("\n", sources.values());
        List<String> missing = new ArrayList<>();
        int referenceCount = 0;
        List<Path> pages = new ArrayList<>(files(PROJECT.resolve("docs"), ".md"));
        pages.add(PROJECT.resolve("CONTRIBUTING.md"));
        for (Path page : pages) {
            Matcher test = TEST.matcher(Files.readString(page));
            while (test.find()) {
                referenceCount++;
                String type = test.group(1);
                String method = type == null ? test.group(3) : test.group(2);
                String source = type == null ? allSources : sources.getOrDefault(type, "");
                if (source.isEmpty() || (method != null && !source.contains("void " + method + "("))) {
                    missing.add(page.getFileName() + ": " + test.group());
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(referenceCount).isGreaterThan(100);
    }

    private static Map<String, String> testSources() throws IOException {
        Map<String, String> sources = new HashMap<>();
        try (Stream<Path> modules = Files.walk(PROJECT, 3)) {
            for (Path module : modules.filter(directory -> Files.isDirectory(directory.resolve("src")))
                    .toList()) {
                for (Path file : files(module.resolve("src"), "Tests.java", "Tests.kt", "Contract.java")) {
                    sources.put(file.getFileName().toString().replaceFirst("\\.\\w+$", ""), Files.readString(file));
                }
            }
        }
        return sources;
    }

    private static List<Path> files(Path directory, String... suffixes) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
                    .toList();
        }
    }
}
