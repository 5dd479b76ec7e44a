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

    private static final Path INDEX = Manual.DOCS.resolve("README.md");

    @Test
    void indexLinksToEveryPage() throws IOException {
        String text = Files.readString(INDEX);

        assertThat(Manual.pagesIn(Manual.DOCS))
                .filteredOn(page -> !text.contains(
                        "](" + Manual.DOCS.relativize(page).toString().replace('\\', '/') + ")"))
                .containsExactly(INDEX);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void guideHasOrdinaryUsesThenFailuresThenRules(Path guide) throws IOException {
        String text = Files.readString(guide);

        assertThat(String.join(
                        ", ",
                        text.lines().filter(line -> line.startsWith("## ")).toList()))
                .matches("(## [^,]+, )*## Failures, ## Rules(, ## Recipes)?");
        assertThat(text.split("\n## (Setup|Attributes|Failures)\n", 2)[0].split("\n## ", -1))
                .filteredOn(section -> section.contains("```"))
                .hasSizeBetween(3, 5);
    }

    @Test
    void pagesForUsersDoNotLinkToInternals() {
        assertThat(Manual.pages())
                .filteredOn(page -> !page.getParent().endsWith("internals") && !page.equals(INDEX))
                .allSatisfy(page -> assertThat(page).content().doesNotContain("internals/"));
    }

    @Test
    void onlyTheUpgradePageNamesOldReleases() {
        assertThat(Manual.pages())
                .filteredOn(page -> !page.endsWith("upgrading.md"))
                .allSatisfy(page -> assertThat(Manual.proseOf(page))
                        .doesNotContainPattern("(?<![\\d.])0\\.[1-6]\\b(?! ?(m?s|%)|\\.\\d)"));
    }

    @Test
    void readmeIsShort() throws IOException {
        assertThat(Files.readString(Manual.README).split("\\s+", -1).length).isLessThan(1_300);
    }

    static List<Path> guides() {
        return Manual.pagesIn(Manual.DOCS.resolve("guides"));
    }
}
