package io.coordination.compatibility.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A release of the starter, with its jars. */
record Released(String name, List<Path> jars) {

    /** Returns the latest release, which is the only one whose folder has jars. */
    static Released latest() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("released"), 2)) {
            List<Path> jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
            return new Released(jars.getFirst().getName(1).toString(), jars);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
