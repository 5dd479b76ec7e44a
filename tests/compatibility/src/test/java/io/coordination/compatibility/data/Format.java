package io.coordination.compatibility.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A version of the format in which the starter stores its data.
 *
 * @param writer the first release that writes this format
 */
record Format(int version, Build writer) {

    static List<Format> all() throws IOException {
        return List.of(
                new Format(1, Build.released("0.1", "")), new Format(2, Build.released("0.2", Build.APPLICATION)));
    }

    Path sample(StoreKind store) {
        return Path.of("src/test/resources/format-" + version, store.sample);
    }
}
