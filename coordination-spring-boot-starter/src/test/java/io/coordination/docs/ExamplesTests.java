package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.EnableStarter;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.support.ExecutorSubscribableChannel;

/** Verifies the examples in {@code docs} and the README: the code runs in an application, and the properties exist. */
@Tag("system")
class ExamplesTests {

    private static final Pattern SHOP_CALL = Pattern.compile("(?:orders|payments|seats)\\.(?!refund)(\\w+)\\(");

    /** Methods with other parameters are called by the starter, or only compiled. */
    private static final List<Class<?>> ARGUMENT_TYPES = List.of(long.class, UUID.class, ExampleFixture.Order.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    @EnableStarter(
            with = {"DataSource", "DataSourceTransactionManager", "Transaction", "JdbcTemplate", "TaskScheduling"})
    static class Application {}

    @TestFactory
    Stream<DynamicTest> examplesRunAndCallTheShop(@TempDir Path classes) throws IOException {
        List<Example> examples = Example.findAll("java").stream()
                // TutorialTests runs the files of the tutorial, which are complete classes
                .filter(example -> !example.page().endsWith("tutorial.md"))
                .toList();
        assertThat(compile(examples.stream().map(ExampleClass::new).toList(), classes))
                .isEmpty();
        return examples.stream()
                .map(example -> DynamicTest.dynamicTest(example.location(0), () -> {
                    ExampleFixture.Shop shop = new ExampleFixture.Shop();
                    run(example, classes, shop);
                    if (example.text().contains("payments.refund(")) {
                        assertFailedClicksKeepThePayment(example, classes, shop);
                    }
                    if (example.text().contains("hotels.cancel(")) {
                        assertFailedStepUndoesBothSteps(example, classes);
                    }
                }));
    }

    private static void assertFailedClicksKeepThePayment(Example example, Path classes, ExampleFixture.Shop shop) {
        assertThatThrownBy(() -> run(example, classes, shop))
                .hasRootCauseInstanceOf(ExampleFixture.AlreadyPaidException.class);
        shop.isDeclining = true;
        assertThatThrownBy(() -> run(example, classes, shop)).hasRootCauseMessage("The card was declined.");

        assertThat(shop.calls).last().asString().startsWith("refund");
        assertThat(shop.paid).hasSize(1);
    }

    private static void assertFailedStepUndoesBothSteps(Example example, Path classes) {
        ExampleFixture.Shop shop = new ExampleFixture.Shop();
        shop.refusesNextBooking.set(true);

        assertThatThrownBy(() -> run(example, classes, shop)).hasRootCauseMessage("No seat is left.");

        assertThat(shop.calls).filteredOn(call -> call.startsWith("cancel")).hasSize(2);
    }

    private static void run(Example example, Path classes, ExampleFixture.Shop shop) throws Exception {
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, Example.class.getClassLoader())) {
            Class<?> type = loader.loadClass("io.coordination.docs." + ExampleClass.nameOf(example));
            new ApplicationContextRunner()
                    .withClassLoader(loader)
                    .withBean(ExampleFixture.Shop.class, () -> shop)
                    .withBean(
                            SimpMessagingTemplate.class,
                            () -> new SimpMessagingTemplate(new ExecutorSubscribableChannel()))
                    .withUserConfiguration(type, Application.class)
                    .withPropertyValues(
                            "coordination.peers.enabled=false",
                            "coordination.election.groups.expiry.priority=0",
                            "coordination.messages.topics.sales.publish=durable",
                            // Shutdown would otherwise wait for the minimum hold time of an example
                            "spring.lifecycle.timeout-per-shutdown-phase=200ms",
                            "spring.datasource.generate-unique-name=true")
                    .run(context -> {
                        await().pollInterval(POLL_INTERVAL)
                                .until(() -> context.getBean(InstanceCoordinator.class)
                                        .isLeader("expiry"));
                        Method[] methods = type.getDeclaredMethods();
                        Arrays.sort(
                                methods,
                                Comparator.comparing(method -> example.text().indexOf(" " + method.getName() + "(")));
                        for (Method method : methods) {
                            invokeExampleMethod(method, context);
                        }
                        List<String> calls = context.getBean(ExampleFixture.Shop.class).calls;
                        SHOP_CALL
                                .matcher(example.text())
                                .results()
                                .forEach(shopCall -> await().pollInterval(POLL_INTERVAL)
                                        .untilAsserted(() -> assertThat(calls)
                                                .anyMatch(line -> line.startsWith(shopCall.group(1)))));
                    });
        }
    }

    /**
     * Invokes an example method. An order listener is sent an order message; other listeners receive the messages that
     * their example publishes.
     */
    private static void invokeExampleMethod(Method method, ApplicationContext context) throws Exception {
        CausalListener listener = method.getAnnotation(CausalListener.class);
        if (listener != null && method.getParameterTypes()[0] == ExampleFixture.Order.class) {
            Object unused =
                    context.getBean(CrossInstanceSynchronizer.class).publish(listener.topic(), ExampleFixture.ORDER);
        } else if (listener == null
                && !method.isSynthetic()
                && !method.isAnnotationPresent(Bean.class)
                && ARGUMENT_TYPES.containsAll(List.of(method.getParameterTypes()))) {
            method.setAccessible(true);
            method.invoke(
                    context.getBean(method.getDeclaringClass()),
                    Stream.of(method.getParameterTypes())
                            .map(type -> type == long.class
                                    ? ExampleFixture.ORDER.id()
                                    : type == UUID.class ? UUID.randomUUID() : ExampleFixture.ORDER)
                            .toArray());
        }
    }

    @Test
    void propertiesExist() throws IOException {
        for (Example example : Example.findAll("yaml")) {
            assertThatCode(() -> bind(example)).as(example.location(0)).doesNotThrowAnyException();
        }
    }

    private static void bind(Example example) throws IOException {
        var yaml = new ByteArrayResource(example.text().getBytes(StandardCharsets.UTF_8));
        var sources = new YamlPropertySourceLoader()
                .load(example.location(0), yaml).stream()
                        .map(ConfigurationPropertySource::from)
                        .toList();
        var failOnUnknown = new NoUnboundElementsBindHandler(BindHandler.DEFAULT);

        Object unused =
                new Binder(sources).bind("coordination", Bindable.of(CoordinationProperties.class), failOnUnknown);
    }

    private static List<String> compile(List<ExampleClass> examples, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8)) {
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
            List<String> options = List.of("-parameters", "-proc:none", "-Xlint:deprecation,removal,unchecked");
            Object unused = compiler.getTask(null, files, diagnostics, options, null, examples)
                    .call();
        }
        return diagnostics.getDiagnostics().stream().map(ExamplesTests::format).toList();
    }

    private static String format(Diagnostic<? extends JavaFileObject> problem) {
        String message = problem.getMessage(Locale.ROOT);
        return problem.getSource() instanceof ExampleClass example
                ? example.locationOf(problem.getLineNumber()) + ": " + message
                : message;
    }
}
