package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that readers can find each page, and find the same things in the same place. */
class LayoutTests {

    @Test
    void indexLinksToEveryPage() throws IOException {
        Path index = Manual.DOCS.resolve("README.md");
        String text = Files.readString(index);

        assertThat(Manual.pagesIn(Manual.DOCS))
                .filteredOn(page -> !text.contains(
                        "](" + Manual.DOCS.relativize(page).toString().replace('\\', '/') + ")"))
                .containsExactly(index);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void guideBeginsWithExampleSetupDefaultsAndFailures(Path guide) throws IOException {
        String text = Files.readString(guide);

        assertThat(text.lines().filter(line -> line.startsWith("## ")).dropWhile("## Setup"::equals))
                .startsWith("## Defaults", "## Failures");
        assertThat(text.substring(0, text.indexOf("\n## "))).contains("```");
    }

    @Test
    void readmeHasFewerThanThousandWords() throws IOException {
        assertThat(Files.readString(Manual.README).split("\\s+", -1).length).isLessThan(1_000);
    }

    static List<Path> guides() {
        return Manual.pagesIn(Manual.DOCS.resolve("guides"));
    }
}
