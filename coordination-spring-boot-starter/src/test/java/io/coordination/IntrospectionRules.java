package io.coordination;

import static io.coordination.ProductClasses.CORE_AND_STARTER;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Lists the classes that go beyond the public interfaces of other code, each with its reason. None of them touches a JDBC connection of the application. */
abstract class IntrospectionRules {

    @Test
    void onlyTheseOpenPrivateMembers() {
        assertUsers(
                ".*\\.(setAccessible|trySetAccessible|makeAccessible|privateLookupIn)\\(.*|.*\\.DirectFieldAccessor\\..*",
                Map.ofEntries(
                        entry("PayloadShape", "describes the fields of a payload, to compare two classes"),
                        entry("StateNames", "names a state by its fields, as toString need not be exact"),
                        entry("PortableText", "does the same for the key of a lock"),
                        entry("KeyFields", "does the same for the key of a cache"),
                        entry("ClassModel", "finds the fields that JSON would lose"),
                        entry("EntitySearch", "finds entities in a result, which must be flushed before it is stored"),
                        entry("DataFilter", "reads the starter's own records"),
                        entry("ListenerMethod", "calls a listener that is not public"),
                        entry("RollbackMethod", "calls a rollback that is not public"),
                        entry(
                                "KnownDataSources",
                                "reads settings of a pool that have no public getter, and writes none"),
                        entry("KeptSession", "creates an entity manager as the application's manager would"),
                        entry("LoadedCollection", "unloads a stale collection, for which Hibernate has no API"),
                        entry("RedisStorage", "finds the connection and the key of a RedisCache"),
                        entry("SpringTasks", "finds the method behind a scheduled task")));
    }

    @Test
    void onlyTheseReadBytecode() {
        assertUsers(
                ".*\\.ClassReader\\..*",
                Map.of(
                        "CallsOnThis", "warns of calls that bypass the proxy",
                        "FactoryCode", "finds listeners whose bean method declares another type"));
    }

    @Test
    void onlyTheseWalkTheStack() {
        assertUsers(
                "java\\.lang\\.(StackWalker\\.|Thread\\.getStackTrace).*",
                Map.of(
                        "LockOnlyWarning", "decides whether to log a warning",
                        "LockingMethod", "names a method in a warning",
                        "RunningBody", "reports where another thread hangs",
                        "LockReader", "shows that on the dashboard"));
    }

    @Test
    void onlyTheseCreateProxies() {
        assertUsers(
                ".*\\.(Proxy\\.newProxyInstance|ProxyFactory\\.|Enhancer\\.).*",
                Map.of(
                        "CachePostProcessor",
                        "intercepts a cache manager without changing its type",
                        "CacheBeanProxy",
                        "does the same for a cache that is a bean",
                        "CommitErrors",
                        "sees the error of a commit, for which Spring has no callback",
                        "R2dbcCommitCheck",
                        "checks the lease before a reactive commit, for which Spring has no callback",
                        "Boot3HealthIndicator",
                        "implements an interface that only Spring Boot 3 has"));
    }

    private static void assertUsers(String member, Map<String, String> reasons) {
        Pattern pattern = Pattern.compile(member);
        assertThat(CORE_AND_STARTER.stream()
                        .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                                .anyMatch(access -> pattern.matcher(
                                                access.getTarget().getFullName())
                                        .matches()))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(reasons.keySet());
    }
}
