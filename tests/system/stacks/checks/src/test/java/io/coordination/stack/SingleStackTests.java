package io.coordination.stack;

import static io.coordination.stack.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests single stacks (versions of Spring Boot and its libraries). Each test starts one process, with H2. */
class SingleStackTests {

    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    void testKitWorks(Stack stack) throws Exception {
        try (Instance tests = new Instance("kit-" + stack, stack.testClassPath(), "shop.ShopWithTestKit", List.of())) {
            assertThat(tests.awaitExit()).contains("2 tests passed");
        }
    }

    @Test
    void unsupportedSpringBootIsRejectedWithoutStackTrace() throws Exception {
        try (Instance instance = startSmallApplication("unsupported", Stack.UNSUPPORTED.runtimeClassPath().stream())) {
            assertThat(instance.awaitExit())
                    .containsOnlyOnce("needs Spring Boot 3.5 to 4.2, but this application runs on 3.4.")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void springBoot3UsesItsOwnMapperDespiteJackson3() throws Exception {
        Stream<Path> jackson3 =
                Stack.NEWEST.runtimeClassPath().stream().filter(jar -> hasNamePrefix(jar, "jackson-(core|databind)-3"));

        try (Instance instance =
                startSmallApplication("both", Stream.concat(Stack.OLDEST.runtimeClassPath().stream(), jackson3))) {
            instance.awaitStart();

            assertThat(instance.get("/payload")).isEqualTo("{\"row_number\":7}");
            assertThat(instance.actuator("coordinationpage").path("instances")).hasSize(1);
        }
    }

    @Test
    void jackson2WorksWithoutMapperBeanOrModules() throws Exception {
        // Spring Boot's own WebSocket support requires the mapper bean
        String excludedJars = "spring-boot-(jackson2|websocket)|jackson-(datatype|module)";
        try (Instance instance = startSmallApplication("databind", classPathWithout(Stack.JACKSON2, excludedJars))) {
            instance.awaitStart();

            assertThat(instance.get("/payload")).isEqualTo("{\"rowNumber\":7}");
            for (String endpoint : List.of("coordination", "coordinationpage")) {
                eventually(() -> assertThat(instance.actuator(endpoint).findValuesAsString("lastSuccess"))
                        .singleElement()
                        .satisfies(time -> assertThat(time).endsWith("Z")));
            }
        }
    }

    @Test
    void pageReportsMissingJackson() throws Exception {
        try (Instance instance = startSmallApplication("none", classPathWithout(Stack.NEWEST, ".*jackson"))) {
            instance.awaitStart();

            HttpResponse<String> page = instance.get("/actuator/coordinationpage", "text/html,*/*;q=0.8");

            assertThat(page.statusCode()).isEqualTo(501);
            assertThat(page.body())
                    .contains("cannot show the dashboard without Jackson. Add spring-boot-starter-jackson");
            assertThat(instance.readLog()).contains(page.body());
        }
    }

    private static Instance startSmallApplication(String name, Stream<Path> classPath) throws IOException {
        Stream<Path> h2 = Stack.NEWEST.testClassPath().stream().filter(jar -> hasNamePrefix(jar, "h2-"));
        return new Instance(name, Stream.concat(classPath, h2).toList(), "small.SmallApplication", List.of());
    }

    private static Stream<Path> classPathWithout(Stack stack, String excludedJarPattern) {
        return stack.runtimeClassPath().stream().filter(jar -> !hasNamePrefix(jar, excludedJarPattern));
    }

    private static boolean hasNamePrefix(Path jar, String prefixPattern) {
        return jar.getFileName().toString().matches("(" + prefixPattern + ").*");
    }
}
