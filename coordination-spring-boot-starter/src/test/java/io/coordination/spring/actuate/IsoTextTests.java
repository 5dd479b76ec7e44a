package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class IsoTextTests {

    @Test
    void jackson2WritesIsoTextWithoutJavaTimeModule() throws Exception {
        ConnectionRow row = new ConnectionRow("a", "printer", "up", 1, Duration.ofMillis(1_500), false);

        assertThat(new ObjectMapper().writeValueAsString(row)).contains("\"age\":\"PT1.5S\"");
    }

    @Test
    void everyTimeFieldInAResponseIsAnnotated() {
        assertThat(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests()).importPackagesOf(IsoText.class).stream()
                                .filter(type ->
                                        type.isRecord() && type.getName().matches(".*(Report|Row|Endpoint)\\b.*"))
                                .map(JavaClass::reflect)
                                .flatMap(type -> Arrays.stream(type.getRecordComponents()))
                                .filter(component ->
                                        component.getType().getPackageName().equals("java.time")))
                .isNotEmpty()
                .allMatch(component -> component.getAccessor().isAnnotationPresent(IsoText.class));
    }
}
