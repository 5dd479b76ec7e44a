package io.coordination.compatibility.data;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Writes the missing {@link Sample} files of the latest format, with the jars of its release. Runs only when selected
 * with {@code -Dtest=SampleWriter}.
 */
class SampleWriter {

    @Test
    void writeMissingSamples() throws Exception {
        for (StoreKind kind : StoreKind.values()) {
            Path file = Format.latest().sample(kind);
            if (!Files.exists(file)) {
                Files.createDirectories(file.getParent());
                Store store = kind.create();
                store.createTables(Build.RELEASED);
                for (Sample sample : Sample.of(kind, Format.latest())) {
                    Build.RELEASED.write(sample, store);
                }
                store.save(file, Build.RELEASED);
            }
        }
    }
}
