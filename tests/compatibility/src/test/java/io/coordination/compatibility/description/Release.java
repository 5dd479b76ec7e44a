package io.coordination.compatibility.description;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Fact facts} that applications can rely on as of a release. They are stored as a file of sorted lines in its
 * folder.
 */
record Release(String name, List<Fact> facts) {

    private static final Path FOLDER = Path.of("released");
    private static final List<String> WITHOUT_V2 = List.of("0.1", "0.2", "0.3");

    static List<Release> all(SetOfDefaults defaults) throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> defaults == SetOfDefaults.V1 || !WITHOUT_V2.contains(name))
                    .map(name -> read(name, defaults))
                    .toList();
        }
    }

    private static Release read(String name, SetOfDefaults defaults) {
        try (Stream<String> lines = Files.lines(FOLDER.resolve(name).resolve(defaults.file))) {
            return new Release(name, lines.map(Fact::parse).toList());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "The description of " + name + " has not been recorded. See contributing/release.md.", e);
        }
    }

    static void write(String name, SetOfDefaults defaults, SortedSet<Fact> facts) throws IOException {
        Files.write(
                FOLDER.resolve(name).resolve(defaults.file),
                facts.stream().map(Fact::toString).toList());
    }

    /** Returns one message for each fact that has changed. New facts do not break compatibility. */
    List<String> findIncompatibilities(Collection<Fact> current) {
        return facts.stream()
                .filter(fact -> !current.contains(fact))
                .map(fact -> describe(fact, current) + ": " + remedy(fact))
                .distinct()
                .toList();
    }

    private String describe(Fact missingFact, Collection<Fact> current) {
        String subject = "the " + quoteLastWord(missingFact.subject());
        List<Fact> remaining = current.stream()
                .filter(fact -> fact.subject().equals(missingFact.subject()))
                .toList();
        if (remaining.isEmpty()) {
            return "%s of %s is gone".formatted(capitalize(subject), name);
        }
        String values = remaining.stream()
                .filter(fact -> fact.aspect().equals(missingFact.aspect()))
                .map(fact -> "`" + fact.value() + "`")
                .collect(Collectors.joining(", "));
        return values.isEmpty()
                ? "%s of %s lost its %s".formatted(capitalize(subject), name, quoteLastWord(missingFact.aspect()))
                : "The %s of %s is %s and no longer `%s` as in %s"
                        .formatted(quoteLastWord(missingFact.aspect()), subject, values, missingFact.value(), name);
    }

    private static String remedy(Fact missingFact) {
        String kind = missingFact.subject().substring(0, missingFact.subject().lastIndexOf(' '));
        return switch (kind) {
            case "meter", "observation" ->
                "dashboards and alerts rely on it. Keep it, and use a different name for the new one.";
            case "property" ->
                "configurations rely on it. Keep it with its type and default, and use a different"
                        + " name for the new one.";
            case "replaceable bean" -> "applications define their own instead. Keep backing off as before.";
            default -> "applications rely on it. Keep it unchanged, and add the new one alongside it.";
        };
    }

    /** Quotes the name, which is the last word. */
    private static String quoteLastWord(String words) {
        return words.replaceFirst(" (\\S+)$", " `$1`");
    }

    private static String capitalize(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
