package io.coordination.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The README and the pages below {@code docs}. */
final class Manual {

    static final Path PROJECT = Path.of("..");
    static final Path README = PROJECT.resolve("README.md");
    static final Path DOCS = PROJECT.resolve("docs");
    static final Path CONTRIBUTING = PROJECT.resolve("contributing");
    static final Path FORMATS = PROJECT.resolve("tests/compatibility/FORMATS.md");

    private Manual() {}

    static List<Path> pages() {
        return Stream.concat(Stream.of(README), pagesIn(DOCS).stream()).toList();
    }

    static List<Path> pagesIn(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the text of a page without its code blocks. */
    static String proseOf(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^```.*?^```$", "");
    }
}
