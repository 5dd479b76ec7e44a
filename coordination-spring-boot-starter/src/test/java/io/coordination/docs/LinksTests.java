package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinksTests {

    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "..",
                "../docs",
                "../docs/start",
                "../docs/guides",
                "../docs/integrations",
                "../docs/production",
                "../docs/reference",
                "../docs/internals",
                "../contributing",
                "../tests/compatibility",
                "../benchmarks",
                "../sample-app"
            })
    void everyLinkTargetExists(Path folder) throws IOException {
        List<String> brokenLinks = new ArrayList<>();
        int linkCount = 0;
        try (var pages = Files.newDirectoryStream(folder, "*.md")) {
            for (Path page : pages) {
                for (Matcher link = LINK.matcher(Files.readString(page)); link.find(); linkCount++) {
                    Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                    if (!Files.exists(target)
                            || link.group(2) != null && !readAnchors(target).contains(link.group(2))) {
                        brokenLinks.add(page + link.group());
                    }
                }
            }
        }
        assertThat(linkCount).isPositive();
        assertThat(brokenLinks).isEmpty();
    }

    private static List<String> readAnchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .strip()
                        .replace(' ', '-'))
                .toList();
    }
}
