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

/**
 * A fenced code block on a documentation page. Blocks preceded by {@code <!-- fragment -->} are excluded.
 *
 * @param page the path of the page, relative to the project directory
 * @param line the line on which the code starts
 */
record Example(String page, long line, String language, String text) {

    private static final Pattern CODE_BLOCK =
            Pattern.compile("^(<!-- fragment -->\n)?```(\\w+)\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    static List<Example> findAll(String language) throws IOException {
        List<Example> examples = new ArrayList<>();
        for (Path page : Manual.pages()) {
            String text = Files.readString(page);
            Matcher codeBlock = CODE_BLOCK.matcher(text);
            while (codeBlock.find()) {
                if (codeBlock.group(1) == null && codeBlock.group(2).equals(language)) {
                    long precedingLines =
                            text.substring(0, codeBlock.start(3)).lines().count();
                    String path = Manual.PROJECT.relativize(page).toString();
                    examples.add(new Example(path, precedingLines + 1, language, codeBlock.group(3)));
                }
            }
        }
        assertThat(examples).as(language).isNotEmpty();
        return examples;
    }

    /** Converts the path to camel case: {@code docs/guides/locks.md} becomes {@code DocsGuidesLocks}. */
    String pageTitle() {
        String file = page.substring(0, page.lastIndexOf('.'));
        return Pattern.compile("(?:^|[/-])(\\w)")
                .matcher(file)
                .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
    }

    String location(long offset) {
        return page + ":" + (line + offset);
    }
}
