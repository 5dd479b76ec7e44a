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
 * Verifies that the latest release can read the data that the current version stores, because both run during a rolling
 * update.
 */
@Tag("system")
class ReleasedReadersTests {

    /** The first test that needs a store creates it, so that a missing server skips only its own tests. */
    private static final Map<StoreKind, Store> STORES = new HashMap<>();

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (StoreKind kind : StoreKind.values()) {
            for (Sample sample : Sample.of(kind, Format.latest())) {
                // The current build cannot store that
                if (sample != Sample.OTHER_CLASSES) {
                    cases.add(Arguments.of(sample, kind, Build.RELEASED));
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0} in {1} is readable by {2}")
    @MethodSource("cases")
    void currentDataIsReadable(Sample sample, StoreKind kind, Build release) throws Exception {
        Store store = STORES.get(kind);
        if (store == null) {
            store = kind.create();
            store.createTables(release);
            store.createTables(Build.CURRENT);
            STORES.put(kind, store);
        }
        try {
            Build.CURRENT.write(sample, store);
            release.check(sample, store);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    sample + " that the current build wrote in " + kind + " cannot be read by " + release + ": "
                            + failure.getMessage()
                            + "\nThe latest release must be able to read current data during a rolling update. Keep"
                            + " the column, key or file as it is, and only add to it.",
                    failure);
        }
    }
}
