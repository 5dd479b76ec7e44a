package io.coordination.compatibility.description;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** A description allows additions, but a new row in the table of v2 would change released applications. */
class FrozenDefaultsTests {

    private static final String TABLE = "defaults-v2.properties";

    @Test
    void tableOfV2HasExactlyItsReleasedRows() throws IOException {
        Properties released = PropertiesLoaderUtils.loadProperties(new FileSystemResource("released/0.4/" + TABLE));
        // Its package is internal, and may change
        var tables = new PathMatchingResourcePatternResolver().getResources("classpath*:io/coordination/**/" + TABLE);

        assertThat(tables).hasSize(1);
        assertThat(PropertiesLoaderUtils.loadProperties(tables[0]))
                .as("The rows of %s must stay as in 0.4. Give new behavior a property that applications set", TABLE)
                .containsExactlyInAnyOrderEntriesOf(released);
    }
}
