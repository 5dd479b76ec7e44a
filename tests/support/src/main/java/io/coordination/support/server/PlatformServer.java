package io.coordination.support.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Chooses a server once for this JVM: the embedded one if it runs on this platform, or else an installed one. Without
 * either, each test that asks for the server is skipped.
 *
 * @param <T> the port or the program of the server
 */
final class PlatformServer<T> {

    private final String product;
    private final Callable<T> embedded;
    private final String program;
    private final Function<Path, T> installed;

    private @Nullable T chosen;
    private @Nullable String skipReason;

    PlatformServer(String product, Callable<T> embedded, String program, Function<Path, T> installed) {
        this.product = product;
        this.embedded = embedded;
        this.program = program;
        this.installed = installed;
    }

    synchronized T get() {
        assertThat(System.getProperty("coordination.test.excluded-tags", ""))
                .withFailMessage("mvn test must not start %s. Add @Tag(\"integration\") to the test class.", product)
                .doesNotContain("integration");
        if (chosen == null && skipReason == null) {
            choose();
        }
        if (chosen == null) {
            throw new TestAbortedException(skipReason);
        }
        return chosen;
    }

    private void choose() {
        try {
            chosen = embedded.call();
        } catch (Exception failure) {
            // The reports do not list a class that is skipped as a whole, so .ci/run could miss it
            if (System.getenv("REQUIRE_EMBEDDED_SERVERS") != null) {
                throw new IllegalStateException("The embedded " + product + " did not start.", failure);
            }
            String problem = "the embedded server does not run on %s %s (%s)"
                    .formatted(System.getProperty("os.name"), System.getProperty("os.arch"), failure.getMessage())
                    .replaceAll("\\s+", " ");
            Optional<Path> file = Program.search(program);
            if (file.isPresent()) {
                print("The tests on %s use %s: %s.".formatted(product, file.get(), problem));
                chosen = installed.apply(file.get());
            } else {
                skipReason = "The tests on %s are skipped: %s. Put %s on the PATH, or name it with -D%3$s=..."
                        .formatted(product, problem, program);
                print(skipReason);
            }
        }
    }

    /** Writes to Maven's console, because Surefire redirects {@code System.err} to a file. */
    private static void print(String line) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8).println(line);
    }
}
