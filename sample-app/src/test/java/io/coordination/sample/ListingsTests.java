package io.coordination.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.web.util.HtmlUtils;

/** Checks that the page shows only code that runs. An ellipsis stands for code that is left out. */
class ListingsTests {

    private static final Path SOURCES = Path.of("src/main/java/io/coordination/sample");
    private static final Pattern LISTING = Pattern.compile("<pre.*?</pre>", Pattern.DOTALL);
    private static final Pattern EXCERPT = Pattern.compile("<code data-source=\"(.*?)\">(.*?)</code>", Pattern.DOTALL);

    @Test
    void eachListingConsistsOfExcerptsOfTheSource() throws IOException {
        String page = Files.readString(Path.of("src/main/resources/static/index.html"));
        List<String> listings =
                LISTING.matcher(page).results().map(MatchResult::group).toList();

        assertThat(listings)
                .isNotEmpty()
                .allSatisfy(
                        listing -> assertThat(textOf(EXCERPT.matcher(listing).replaceAll("")))
                                .isEmpty());
        for (MatchResult excerpt : EXCERPT.matcher(page).results().toList()) {
            String source = Files.readString(SOURCES.resolve(excerpt.group(1) + ".java"));
            assertThat(withoutWhitespace(source))
                    .containsSubsequence(textOf(excerpt.group(2)).split("…", -1));
        }
    }

    private static String textOf(String html) {
        return withoutWhitespace(HtmlUtils.htmlUnescape(html.replaceAll("<[^>]*>", "")));
    }

    private static String withoutWhitespace(String code) {
        return code.replaceAll("[\\s\\h]", "");
    }
}
