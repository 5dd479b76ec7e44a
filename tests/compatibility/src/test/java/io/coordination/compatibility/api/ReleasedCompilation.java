package io.coordination.compatibility.api;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The result of compiling the program of all releases against the jars of the latest one.
 *
 * @param classes the folder of the class files
 * @param unused the types and members of that release's API that the program does not use
 */
record ReleasedCompilation(Path classes, List<String> unused) {

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    static ReleasedCompilation compile(Path classes) throws IOException {
        try (StandardJavaFileManager files = COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            return compile(files, classes, Released.latest());
        }
    }

    private static ReleasedCompilation compile(StandardJavaFileManager files, Path classes, Released release)
            throws IOException {
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, release.classPath());
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        List<Path> sources = Released.all().stream()
                .flatMap(each -> each.programSources().stream())
                .toList();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        JavacTask task = (JavacTask) COMPILER.getTask(
                null,
                files,
                problems,
                List.of("-proc:none", "-parameters"),
                null,
                files.getJavaFileObjectsFromPaths(sources));
        var units = task.parse();
        task.analyze();
        requireNoErrors(problems, release);
        ProgramReferences references = new ProgramReferences(task);
        references.scan(units, null);
        Map<String, Element> api = ApiMembers.find(task, release);
        List<String> unused = api.keySet().stream()
                .filter(name -> !references.contains(api.get(name)))
                .toList();
        task.generate();
        return new ReleasedCompilation(classes, unused);
    }

    private static void requireNoErrors(DiagnosticCollector<JavaFileObject> problems, Released release) {
        String errors = problems.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
        if (!errors.isEmpty()) {
            throw new AssertionError("The program does not compile against the jars of " + release + "."
                    + " It must use only the API of that release; test newer features elsewhere.\n" + errors);
        }
    }
}
