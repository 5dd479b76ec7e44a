package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies the types and members that the manual names in inline code. After a careless rename, a page names a type
 * that exists but does not belong there. So pages for users may name only the API, and the wire format only messages.
 */
class InlineCodeTests {

    private static final Path ARCHITECTURE = Manual.PROJECT.resolve("ARCHITECTURE.md");
    private static final Pattern INLINE_CODE = Pattern.compile("`[^`\n]+`");
    private static final Pattern TYPE_AND_MEMBER =
            Pattern.compile("(?<![\\w./+-])([A-Z][A-Z0-9]*[a-z][A-Za-z0-9]*)(?![\\w-])(?:\\.(?!class\\b)(\\w+))?");
    private static final Pattern DECLARATION = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w+)");

    private static final Set<String> UNCHECKED = Set.of(
            // Not on this class path
            "ApplicationModuleListener",
            "DSTransactional",
            "DataJpaTest",
            "Dispatchers.IO",
            "EnableRetry",
            "Future.state",
            "InterProcessMutex",
            "JmsTransactionManager",
            "LeaderLatch",
            "OnTransition",
            "RFencedLock",
            "RLockReactive",
            "RTopic",
            "RedisLockRegistry",
            "RefreshScope",
            "Revoker",
            "StateMachineBuilder",
            // The reader's own types
            "Billing.remind",
            "Cancelled",
            "Customer.Created",
            "Invoice.Created",
            "OrderService.ship",
            "Paid",
            "Placed",
            // Not types
            "ClientHello",
            "CoordinationCopyUnreachable",
            "NaN",
            "Parallel");

    private static final Set<String> declaredInExamples = new HashSet<>();
    private static KnownTypes types;
    private static Set<String> publicTypes;

    @BeforeAll
    static void readTypes() throws IOException {
        types = new KnownTypes();
        publicTypes = Set.copyOf(Files.readAllLines(Manual.PROJECT.resolve("tests/compatibility/public-types.txt")));
        for (Example example : Example.findAll("java")) {
            DECLARATION.matcher(example.text()).results().forEach(type -> declaredInExamples.add(type.group(1)));
        }
    }

    @Test
    void namedTypesAndMembersExist() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Path page : Stream.concat(Manual.pages().stream(), Stream.of(ARCHITECTURE, Manual.FORMATS))
                .toList()) {
            findWrongNames(page, Manual.proseOf(page)).forEach(name -> problems.add(page + ": " + name));
        }

        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "guides/locks.md, NoSuchLease",
        "guides/locks.md, Lease.noSuchMethod",
        "integrations/reactive.md, DefaultTransitionContext",
        "internals/locks.md, DefaultTransitionContext.of",
        "../tests/compatibility/FORMATS.md, StripedLockManager"
    })
    void wrongNameIsFound(String page, String name) {
        assertThat(findWrongNames(Manual.DOCS.resolve(page), "Use `Lease.token()` or `" + name + "`."))
                .containsExactly(name);
    }

    private static Stream<String> findWrongNames(Path page, String prose) {
        return INLINE_CODE
                .matcher(prose)
                .results()
                .map(code -> code.group().replaceAll("\"[^\"]*\"", ""))
                .flatMap(code -> TYPE_AND_MEMBER.matcher(code).results())
                .filter(name -> !UNCHECKED.contains(name.group()) && isChecked(name.group(1)))
                .filter(name -> types.named(name.group(1)).stream()
                        .filter(allowedOn(page))
                        .noneMatch(type -> name.group(2) == null || hasMember(type, name.group(2))))
                .map(MatchResult::group)
                .distinct();
    }

    private static boolean isChecked(String type) {
        // CitedTestsTests finds the tests of all modules
        return !type.endsWith("Tests") && !declaredInExamples.contains(type);
    }

    private static Predicate<String> allowedOn(Path page) {
        if (page.endsWith("FORMATS.md")) {
            // Each message is nested in the sealed interface of its protocol
            return type -> isForApplications(type) || type.contains("$");
        }
        return page.equals(ARCHITECTURE) || page.getParent().endsWith("internals")
                ? type -> true
                : InlineCodeTests::isForApplications;
    }

    private static boolean isForApplications(String type) {
        return !type.startsWith("io.coordination.") || publicTypes.contains(type.replaceAll("\\$.*", ""));
    }

    private static boolean hasMember(String typeName, String member) {
        try {
            Class<?> type = Class.forName(typeName, false, InlineCodeTests.class.getClassLoader());
            return types.named(member).contains(typeName + "$" + member)
                    || Stream.<Member[]>of(type.getMethods(), type.getDeclaredMethods(), type.getDeclaredFields())
                            .flatMap(Stream::of)
                            .anyMatch(candidate -> candidate.getName().equals(member));
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            // A library has a type of the same name, and lacks an optional dependency
            return false;
        }
    }
}
