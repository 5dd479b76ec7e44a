package io.coordination.docs;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** The types of the JDK and of the class path, by their simple names. */
final class KnownTypes {

    private final Map<String, List<String>> bySimpleName = new HashMap<>();

    KnownTypes() throws IOException {
        for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
            if (module.descriptor().name().startsWith("java.")) {
                try (ModuleReader reader = module.open()) {
                    reader.list().filter(file -> file.startsWith("java")).forEach(this::add);
                }
            }
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                try (Stream<Path> files = Files.walk(path)) {
                    files.forEach(file -> add(path.relativize(file).toString()));
                }
            } else if (entry.endsWith(".jar")) {
                try (ZipFile jar = new ZipFile(entry)) {
                    jar.stream().forEach(file -> add(file.getName()));
                }
            }
        }
    }

    /** Returns the binary names of all types with this simple name, including nested ones. */
    List<String> named(String simpleName) {
        return bySimpleName.getOrDefault(simpleName, List.of());
    }

    private void add(String file) {
        if (file.endsWith(".class")) {
            String name = file.substring(0, file.lastIndexOf('.')).replaceAll("[/\\\\]", ".");
            String simpleName = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
            bySimpleName.computeIfAbsent(simpleName, key -> new ArrayList<>()).add(name);
        }
    }
}
