package io.coordination.compatibility.data;

import io.coordination.support.server.Databases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that the current version can read the data that each release has stored, and acts on it. */
@Tag("integration")
class StoredDataTests {

    /** The first test that needs a store creates it, so that a missing server skips only its own tests. */
    private static final Map<Map.Entry<Format, StoreKind>, Store> STORES = new HashMap<>();

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (Format format : Format.ALL) {
            for (StoreKind kind : StoreKind.values()) {
                for (Sample sample : Sample.of(kind, format)) {
                    if (!Databases.areReduced() || !isSlowVariant(sample, kind)) {
                        cases.add(Arguments.of(sample, format.release(), kind, format));
                    }
                }
            }
        }
        return cases;
    }

    /** Most samples after format 3 start applications. */
    private static boolean isSlowVariant(Sample sample, StoreKind kind) {
        return (kind == StoreKind.H2 || kind == StoreKind.MARIADB) && sample.firstFormat > 3;
    }

    @ParameterizedTest(name = "{0} that {1} wrote in {2} is readable")
    @MethodSource("cases")
    void releasedDataIsReadable(Sample sample, String release, StoreKind kind, Format format) throws Exception {
        Store store = STORES.get(Map.entry(format, kind));
        if (store == null) {
            store = kind.create();
            store.load(format.sample(kind));
            store.createTables(Build.CURRENT);
            STORES.put(Map.entry(format, kind), store);
        }
        try {
            Build.CURRENT.check(sample, store);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    sample + " that " + release + " wrote in " + kind + " cannot be read: " + failure.getMessage()
                            + "\nThe data of released versions must stay readable. Keep the column, key or file, or"
                            + " add a migration with a test.",
                    failure);
        }
    }
}
