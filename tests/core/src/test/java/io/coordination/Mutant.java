package io.coordination;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import net.bytebuddy.agent.ByteBuddyAgent;

/**
 * A mutant, as in mutation testing: a version of the core module with a fault injected into its source. While it runs,
 * it replaces the original classes for all threads of this JVM. An edit may change method bodies, but must not add or
 * remove a field, a method or a lambda. The compiler removes the lambdas behind a constant {@code false}.
 */
public record Mutant(List<Edit> edits) {

    /** The unmodified core. */
    public static final Mutant NONE = new Mutant(List.of());

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final JavaFileManager FILE_MANAGER = COMPILER.getStandardFileManager(null, null, null);

    private record Edit(Class<?> type, String code, String replacement) {}

    /** Code that runs against a mutant. */
    public interface ThrowingSupplier<T, X extends Exception> {
        T run() throws X;
    }

    /**
     * Creates a mutant that replaces a code fragment, which must occur exactly once; whitespace is ignored when
     * matching. {@code $0} in the replacement refers to the matched code.
     */
    public static Mutant of(Class<?> type, String code, String replacement) {
        return NONE.and(type, code, replacement);
    }

    public Mutant and(Class<?> type, String code, String replacement) {
        return new Mutant(Stream.concat(edits.stream(), Stream.of(new Edit(type, code, replacement)))
                .toList());
    }

    public <T, X extends Exception> T run(ThrowingSupplier<T, X> action) throws X {
        try {
            install();
            return action.run();
        } finally {
            uninstall();
        }
    }

    /**
     * Replaces the original classes until {@link #uninstall} is called. Other mutants may run in the meantime if they
     * edit different classes.
     */
    public void install() {
        Map<Class<?>, String> sources = new HashMap<>();
        for (Edit edit : edits) {
            sources.put(edit.type, applyEdit(sources.computeIfAbsent(edit.type, Mutant::source), edit));
        }
        sources.forEach((type, source) -> redefine(type, compile(type, source)));
    }

    public void uninstall() {
        edits.stream().map(Edit::type).distinct().forEach(type -> redefine(type, readOriginalBytecode(type)));
    }

    private static byte[] readOriginalBytecode(Class<?> type) {
        try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String source(Class<?> type) {
        Path file = Path.of("coordination-core/src/main/java", type.getName().replace('.', '/') + ".java");
        try {
            // Scripts run in the project root, whereas tests run in their module directory
            return Files.readString(Files.exists(file) ? file : Path.of("../..").resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String applyEdit(String source, Edit edit) {
        Pattern code = Pattern.compile(edit.code
                .replace(" ", "")
                .chars()
                .mapToObj(Character::toString)
                .map(Pattern::quote)
                .collect(Collectors.joining("\\s*")));
        long matches = code.matcher(source).results().count();
        if (matches != 1) {
            throw new IllegalStateException(edit.type.getName() + " contains \"" + edit.code + "\" in " + matches
                    + " places. The code to replace must occur exactly once.");
        }
        return code.matcher(source).replaceFirst(edit.replacement);
    }

    private static byte[] compile(Class<?> type, String source) {
        URI uri = URI.create("memory:/" + type.getSimpleName() + ".java");
        JavaFileObject input = new SimpleJavaFileObject(uri, JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreErrors) {
                return source;
            }
        };
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        JavaFileManager output = new ForwardingJavaFileManager<>(FILE_MANAGER) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
                return new SimpleJavaFileObject(uri, kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        return className.equals(type.getName()) ? bytes : OutputStream.nullOutputStream();
                    }
                };
            }
        };
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-proc:none");
        if (!COMPILER.getTask(errors, output, null, options, null, List.of(input))
                .call()) {
            throw new IllegalStateException("The mutant of " + type.getName() + " does not compile: " + errors);
        }
        return bytes.toByteArray();
    }

    private static void redefine(Class<?> type, byte[] bytes) {
        try {
            ByteBuddyAgent.install().redefineClasses(new ClassDefinition(type, bytes));
        } catch (ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException("Failed to redefine " + type.getName() + ".", e);
        }
    }
}
