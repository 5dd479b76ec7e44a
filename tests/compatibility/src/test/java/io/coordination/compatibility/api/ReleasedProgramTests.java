package io.coordination.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The tests in the package {@code program} form a program that uses the whole public API of each release. This class
 * compiles them against the jars of the latest release and runs them against the current build, like an application that is
 * upgraded without being recompiled.
 */
@Tag("system")
class ReleasedProgramTests {

    private static final String PROGRAM_PACKAGE_PREFIX = ReleasedProgramTests.class.getPackageName() + ".program.";
    private static final String DEFAULTS_PROPERTY = "coordination.defaults";

    private static ReleasedCompilation compilation;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        compilation = ReleasedCompilation.compile(folder);
    }

    @Test
    void programUsesTheWholePublicApi() {
        Released release = Released.latest();
        assertThat(compilation.unused())
                .withFailMessage(() -> "The program does not use these members of " + release + ":\n"
                        + String.join("\n", compilation.unused()) + "\nUse them in a suitable test in the package "
                        + release.programPackage() + ", or they could break unnoticed.")
                .isEmpty();
    }

    static Stream<Arguments> releasesWithDefaults() {
        return Released.all().stream()
                .flatMap(release -> release.setsOfDefaults().stream().map(defaults -> Arguments.of(release, defaults)));
    }

    /** Each run has its own class loader, so Spring does not reuse the application context of another run. */
    @ParameterizedTest(name = "{0} with the defaults {1}")
    @MethodSource("releasesWithDefaults")
    void programRunsWithoutRecompilation(Released release, String defaults) throws Exception {
        Path classes = compilation.classes();
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        Thread thread = Thread.currentThread();
        ClassLoader originalLoader = thread.getContextClassLoader();
        try (ProgramLoader program = new ProgramLoader(classes, originalLoader)) {
            thread.setContextClassLoader(program);
            // A program that does not set the property must get v1
            if (!defaults.equals("v1")) {
                System.setProperty(DEFAULTS_PROPERTY, defaults);
            }
            LauncherFactory.create().execute(discoveryRequest(release, classes, program), summary);
        } finally {
            System.clearProperty(DEFAULTS_PROPERTY);
            thread.setContextClassLoader(originalLoader);
        }
        assertThat(summary.getSummary().getTestsFoundCount()).isPositive();
        assertThat(summary.getSummary().getFailures())
                .withFailMessage(() -> summary.getSummary().getFailures().stream()
                        .map(failure -> failure.getTestIdentifier().getDisplayName()
                                + " fails when it is compiled against " + Released.latest()
                                + " and run against the current build, so applications would fail too."
                                + " Restore the API that it needs.\n"
                                + Throwables.getStackTrace(failure.getException()))
                        .collect(Collectors.joining("\n")))
                .isEmpty();
    }

    private static LauncherDiscoveryRequest discoveryRequest(Released release, Path classes, ClassLoader program)
            throws Exception {
        List<ClassSelector> tests = new ArrayList<>();
        try (Stream<Path> files =
                Files.list(classes.resolve(release.programPackage().replace('.', '/')))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith("Tests.class") && !name.contains("$")) {
                    tests.add(selectClass(
                            program.loadClass(release.programPackage() + "." + name.replace(".class", ""))));
                }
            }
        }
        return LauncherDiscoveryRequestBuilder.request().selectors(tests).build();
    }

    /**
     * Loads the program from its folder, even though it is also on the class path, and everything else from the class
     * path.
     */
    private static final class ProgramLoader extends URLClassLoader {

        ProgramLoader(Path classes, ClassLoader parent) throws MalformedURLException {
            super(new URL[] {classes.toUri().toURL()}, parent);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PROGRAM_PACKAGE_PREFIX)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }
}
