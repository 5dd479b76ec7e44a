package io.coordination.compatibility.data;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the current version can read the data stored by released versions and vice versa, because both run
 * during a rolling update.
 */
class StoredDataTests {

    static List<Arguments> cases() throws Exception {
        List<Arguments> cases = new ArrayList<>();
        for (Format format : Format.all()) {
            for (StoreKind kind : StoreKind.values()) {
                Store releasedStore = kind.create();
                releasedStore.load(format.sample(kind));
                Store currentStore = kind.create();
                currentStore.createTables(format.writer());
                for (Sample sample : Sample.of(releasedStore, format)) {
                    cases.add(Arguments.of(sample, format.writer(), kind, Build.CURRENT, releasedStore));
                    cases.add(Arguments.of(sample, Build.CURRENT, kind, format.writer(), currentStore));
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0} that {1} wrote in {2} is readable by {3}")
    @MethodSource("cases")
    void dataIsReadable(Sample sample, Build writer, StoreKind kind, Build reader, Store store) {
        try {
            if (writer.equals(Build.CURRENT)) {
                // The released version has already created the tables
                store.createTables(writer);
                writer.write(sample, store);
            }
            reader.check(sample, store);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    sample + " that " + writer + " wrote in " + kind + " cannot be read by " + reader + ": "
                            + failure.getMessage()
                            + "\nThe data of released versions must stay readable, and they must be able to read"
                            + " current data during a rolling update. Keep the column, key or file, or add a"
                            + " migration with a test.",
                    failure);
        }
    }
}
