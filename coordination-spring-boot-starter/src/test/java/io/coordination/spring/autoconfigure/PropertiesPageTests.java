package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PropertiesPageTests {

    private static final Path PAGE = Path.of("../docs/reference/properties.md");

    private static final String REGENERATION_HINT =
            "docs/reference/properties.md does not match the Javadoc of the properties."
                    + " To regenerate it: mvn -pl coordination-spring-boot-starter -am test"
                    + " -Dtest=PropertiesPageTests -Dsurefire.failIfNoSpecifiedTests=false -Dproperties.page=write";

    @Test
    void pageMatchesConfigurationMetadata() throws IOException {
        String text = new PropertiesPage(new ConfigurationMetadata()).text();
        if ("write".equals(System.getProperty("properties.page"))) {
            Files.writeString(PAGE, text);
        }

        assertThat(PAGE).as(REGENERATION_HINT).exists();
        assertThat(Files.readString(PAGE)).as(REGENERATION_HINT).isEqualTo(text);
    }
}
