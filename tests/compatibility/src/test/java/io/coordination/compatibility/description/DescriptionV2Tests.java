package io.coordination.compatibility.description;

import org.junit.jupiter.api.Tag;

/** A system test, because it starts all instances again. {@link FrozenDefaultsTests} checks the table in every build. */
@Tag("system")
class DescriptionV2Tests extends DescriptionTests {

    @Override
    SetOfDefaults defaults() {
        return SetOfDefaults.V2;
    }
}
