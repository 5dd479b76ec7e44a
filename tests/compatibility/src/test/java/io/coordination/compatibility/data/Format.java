package io.coordination.compatibility.data;

import java.nio.file.Path;
import java.util.List;

/**
 * A version of the format in which the starter stores its data.
 *
 * @param writer the first release that writes this format
 */
record Format(int version, Build writer) {

    static final Format FIRST = new Format(1, Build.released("0.1", ""));
    static final Format SECOND = new Format(2, Build.released("0.2", Build.APPLICATION));
    static final Format THIRD = new Format(3, Build.released("0.3", Build.APPLICATION));
    static final Format FOURTH = new Format(4, Build.released("0.4", Build.APPLICATION));
    static final Format FIFTH = new Format(5, Build.released("0.5", Build.APPLICATION));

    static List<Format> all() {
        return List.of(FIRST, SECOND, THIRD, FOURTH, FIFTH);
    }

    /** Returns the format of the only release that may run beside the current build. */
    static Format latest() {
        return all().get(all().size() - 1);
    }

    static List<Format> earlier() {
        return all().subList(0, all().size() - 1);
    }

    Path sample(StoreKind store) {
        return Path.of("src/test/resources/format-" + version, store.sample);
    }
}
