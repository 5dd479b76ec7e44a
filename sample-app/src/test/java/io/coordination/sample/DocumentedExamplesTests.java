package io.coordination.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each example in docs/guides/testing.md is part of a real test. */
class DocumentedExamplesTests {

    private static final Path ROOT = Path.of("..");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final List<String> TEST_DIRECTORIES = List.of(
            "sample-app/src/test/java",
            "coordination-test/src/test/java/io/coordination/test/competition",
            "coordination-spring-boot-starter/src/test/java/io/coordination/test/crash");

    @Test
    void eachExampleIsPartOfATest() {
        String testSources = TEST_DIRECTORIES.stream()
                .flatMap(DocumentedExamplesTests::readFiles)
                .map(DocumentedExamplesTests::withoutWhitespace)
                .reduce("", String::concat);

        List<String> examples = EXAMPLE.matcher(read(ROOT.resolve("docs/guides/testing.md")))
                .results()
                .map(example -> example.group(1))
                .toList();
        assertThat(examples).isNotEmpty();
        assertThat(examples.stream().filter(example -> !testSources.contains(withoutWhitespace(example))))
                .as("examples that are in no test")
                .isEmpty();
    }

    private static Stream<String> readFiles(String directory) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
            return files.filter(Files::isRegularFile).map(DocumentedExamplesTests::read).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutWhitespace(String code) {
        return code.replaceAll("\\s", "");
    }
}
