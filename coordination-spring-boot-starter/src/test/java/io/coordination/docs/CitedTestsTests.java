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
    private static final Pattern TEST_REFERENCE =
            Pattern.compile("`(?:(\\w+(?:Tests|Contract))(?:\\.(\\w+))?|([a-z]+(?:[A-Z][a-z]*){4,}))`");

    @Test
    void everyTestCitedInTheDocumentationExists() throws IOException {
        Map<String, String> sources = readTestSources();
        String allSources = String.join("\n", sources.values());
        List<String> missing = new ArrayList<>();
        int referenceCount = 0;
        List<Path> pages = new ArrayList<>(Manual.pages());
        pages.add(PROJECT.resolve("CONTRIBUTING.md"));
        pages.add(Manual.FORMATS);
        pages.addAll(Manual.pagesIn(Manual.CONTRIBUTING));
        for (Path page : pages) {
            Matcher reference = TEST_REFERENCE.matcher(Files.readString(page));
            while (reference.find()) {
                referenceCount++;
                String type = reference.group(1);
                String method = type == null ? reference.group(3) : reference.group(2);
                String source = type == null ? allSources : sources.getOrDefault(type, "");
                if (source.isEmpty() || (method != null && !source.contains("void " + method + "("))) {
                    missing.add(page.getFileName() + ": " + reference.group());
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(referenceCount).isGreaterThan(100);
    }

    private static Map<String, String> readTestSources() throws IOException {
        Map<String, String> sources = new HashMap<>();
        try (Stream<Path> modules = Files.walk(PROJECT, 3)) {
            for (Path module : modules.filter(directory -> Files.isDirectory(directory.resolve("src")))
                    .toList()) {
                for (Path file : findFiles(module.resolve("src"), "Tests.java", "Tests.kt", "Contract.java")) {
                    sources.put(file.getFileName().toString().replaceFirst("\\.\\w+$", ""), Files.readString(file));
                }
            }
        }
        return sources;
    }

    private static List<Path> findFiles(Path directory, String... suffixes) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
                    .toList();
        }
    }
}
