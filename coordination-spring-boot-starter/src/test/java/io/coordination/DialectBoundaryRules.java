package io.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that only the dialects and the code for PostgreSQL's notifications know the names, SQL states and syntax of databases. */
abstract class DialectBoundaryRules {

    private static final Path SOURCES = Path.of("src/main/java/io/coordination");
    private static final Pattern EXEMPT = Pattern.compile(
            "jdbc/(internal/(dialect|notification)/.*|.*(Dialect|FencedGrant).java|PostgresWakeUps.java|FallbackMailbox.java)"
                    // Its error shows a URL as an example
                    + "|.*/MissingStore.java");
    private static final Pattern COMMENT_OR_LITERAL =
            Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|'(?:\\\\.|[^'\\\\])'|\"(?:\\\\.|[^\"\\\\])*+\"");

    private static final Pattern IN_CODE = Pattern.compile(
            "getSQLState\\(\\)(?!,)|getErrorCode\\(\\)(?!\\))|getDatabaseProduct|\\b(Postgres|MySql|H2|Generic)Dialect\\b|DatabaseProduct\\.(POSTGRESQL|MARIADB|MYSQL)");
    private static final Pattern NAME_OR_STATE =
            Pattern.compile("(?i)\"(postgres(ql)?|mariadb|mysql|h2|oracle|[02-9]\\d[0-9A-Z]\\d\\d)\"|jdbc:[a-z]");
    private static final Pattern SYNTAX = Pattern.compile(
            "(?i)\\blimit\\b|for update|skip locked|on conflict|on duplicate|insert ignore|returning|unnest|pg_\\w|information_schema|force index|::");

    @Test
    void otherCodeKnowsNoDatabase() throws IOException {
        List<String> violations = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String name = SOURCES.relativize(file).toString().replace('\\', '/');
                if (!EXEMPT.matcher(name).matches()) {
                    findViolations(name, Files.readString(file)).forEach(found -> violations.add(name + ": " + found));
                }
            }
        }

        assertThat(violations).isEmpty();
    }

    private static Stream<String> findViolations(String name, String source) {
        Stream<String> literals = COMMENT_OR_LITERAL
                .matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(text -> text.startsWith("\""))
                .filter(text -> NAME_OR_STATE.matcher(text).find()
                        || name.startsWith("jdbc/") && SYNTAX.matcher(text).find());
        return Stream.concat(
                literals,
                IN_CODE.matcher(COMMENT_OR_LITERAL.matcher(source).replaceAll(""))
                        .results()
                        .map(MatchResult::group));
    }
}
