package io.coordination.compatibility.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The data directory of an instance, as a {@link Store}. Its sample is a copy of the directory.
 *
 * @param connections the path of the directory
 */
record DirectoryStore(Path connections) implements Store {

    @Override
    public void save(Path sample, Build writer) throws IOException {
        copy(connections, Files.createDirectory(sample));
    }

    @Override
    public void load(Path sample) throws IOException {
        copy(sample, connections);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
