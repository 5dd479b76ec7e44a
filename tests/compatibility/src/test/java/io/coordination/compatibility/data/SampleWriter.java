package io.coordination.compatibility.data;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Writes the missing {@link Sample} files, each with the first release that used its data format. Runs only when
 * selected with {@code -Dtest=SampleWriter}.
 */
class SampleWriter {

    @Test
    void writeMissingSamples() throws Exception {
        for (Format format : Format.all()) {
            for (StoreKind kind : StoreKind.values()) {
                Path file = format.sample(kind);
                if (!Files.exists(file)) {
                    Files.createDirectories(file.getParent());
                    Store store = kind.create();
                    store.createTables(format.writer());
                    for (Sample sample : Sample.of(kind, format)) {
                        format.writer().write(sample, store);
                    }
                    store.save(file, format.writer());
                }
            }
        }
    }
}
