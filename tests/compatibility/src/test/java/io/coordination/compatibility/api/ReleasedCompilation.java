package io.coordination.compatibility.api;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The result of compiling the compatibility test program against the jars of a release.
 *
 * @param unused the public types and members that the program does not use
 */
record ReleasedCompilation(List<String> unused) {

    /** Compiles the program and writes the class files to the given folder. */
    static ReleasedCompilation compile(Path classes, Released release) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        String classPath =
                release.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<String> options = List.of("-d", classes.toString(), "-classpath", classPath, "-proc:none", "-parameters");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, problems, options, null, files.getJavaFileObjectsFromPaths(release.programSources()));
            var units = task.parse();
            task.analyze();
            requireNoErrors(problems, release);
            ProgramReferences references = new ProgramReferences(task);
            references.scan(units, null);
            List<String> unused = UnusedMembers.find(task, references, release);
            task.generate();
            return new ReleasedCompilation(unused);
        }
    }

    private static void requireNoErrors(DiagnosticCollector<JavaFileObject> problems, Released release) {
        String errors = problems.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
        if (!errors.isEmpty()) {
            throw new AssertionError(
                    "The program for " + release + " does not compile against the jars of that release."
                            + " It must use only the API of that release; test newer features elsewhere.\n" + errors);
        }
    }
}
