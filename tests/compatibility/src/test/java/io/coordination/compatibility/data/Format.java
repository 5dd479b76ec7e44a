package io.coordination.compatibility.data;

import java.nio.file.Path;
import java.util.List;

/**
 * A version of the format in which the starter stores its data.
 *
 * @param release the first release that writes this format
 */
record Format(int version, String release) {

    static final List<Format> ALL = List.of(
            new Format(1, "0.1"),
            new Format(2, "0.2"),
            new Format(3, "0.3"),
            new Format(4, "0.4"),
            new Format(5, "0.5"),
            new Format(6, "0.6"),
            new Format(7, "0.7"));

    static Format latest() {
        return ALL.get(ALL.size() - 1);
    }

    Path sample(StoreKind store) {
        return Path.of("src/test/resources/format-" + version, store.sample);
    }
}
