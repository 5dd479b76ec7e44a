package io.coordination.compatibility.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that each release can read the data that the current version stores, because both run during a rolling
 * update.
 */
@Tag("system")
class ReleasedReadersTests {

    /** The first test that needs a store creates it, so that a missing server skips only its own tests. */
    private static final Map<Map.Entry<Format, StoreKind>, Store> STORES = new HashMap<>();

    static List<Arguments> latestRelease() {
        return cases(List.of(Format.latest()));
    }

    static List<Arguments> earlierReleases() {
        return cases(Format.earlier());
    }

    private static List<Arguments> cases(List<Format> formats) {
        List<Arguments> cases = new ArrayList<>();
        for (Format format : formats) {
            for (StoreKind kind : StoreKind.values()) {
                for (Sample sample : Sample.of(kind, format)) {
                    cases.add(Arguments.of(sample, kind, format.writer(), format));
                }
            }
        }
        return cases;
    }

    /** A rolling update must not skip a release, so earlier releases are checked only on request. */
    @Tag("soak")
    @ParameterizedTest(name = "{0} in {1} is readable by {2}")
    @MethodSource("earlierReleases")
    void currentDataIsReadableByEarlierReleases(Sample sample, StoreKind kind, Build release, Format format)
            throws Exception {
        currentDataIsReadable(sample, kind, release, format);
    }

    @ParameterizedTest(name = "{0} in {1} is readable by {2}")
    @MethodSource("latestRelease")
    void currentDataIsReadable(Sample sample, StoreKind kind, Build release, Format format) throws Exception {
        Store store = STORES.get(Map.entry(format, kind));
        if (store == null) {
            store = kind.create();
            store.createTables(format.writer());
            store.createTables(Build.CURRENT);
            STORES.put(Map.entry(format, kind), store);
        }
        try {
            Build.CURRENT.write(sample, store);
            release.check(sample, store);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    sample + " that the current build wrote in " + kind + " cannot be read by " + release + ": "
                            + failure.getMessage()
                            + "\nReleased versions must be able to read current data during a rolling update. Keep"
                            + " the column, key or file as it is, and only add to it.",
                    failure);
        }
    }
}
