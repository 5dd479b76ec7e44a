package io.coordination.compatibility.description;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The page of the manual that lists the meters. */
final class MetersPage {

    private static final Pattern METER_NAME_PATTERN = Pattern.compile("## `([a-z.]+)`|`(\\.[a-z.]+)`");
    private static final Path SOURCES = Path.of("../../coordination-spring-boot-starter/src/main/java");

    private MetersPage() {}

    static void assertListsExactlyExistingMeters(List<Meter.Id> meters) throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/meters.md"));
        String code = readMeterSources();
        List<String> documentedNames = new ArrayList<>(List.of("coordination.operation"));
        List<String> notInCode = new ArrayList<>();
        String prefix = "";
        for (Matcher name = METER_NAME_PATTERN.matcher(page); name.find(); ) {
            if (name.group(1) != null) {
                prefix = name.group(1);
                continue;
            }
            documentedNames.add(prefix + name.group(2));
            // Micrometer adds this suffix to the name of an observation
            if (!code.contains(name.group(2).substring(1).replace(".active", "") + '"')) {
                notInCode.add(name.group());
            }
        }
        assertThat(notInCode).isEmpty();
        assertThat(meters)
                .isNotEmpty()
                .map(Meter.Id::getName)
                .filteredOn(name -> !documentedNames.contains(name))
                .isEmpty();
        assertThat(meters)
                .flatMap(Meter.Id::getTags)
                .filteredOn(tag -> !page.contains("`" + tag.getKey() + "`"))
                .isEmpty();
    }

    /**
     * Returns the source code that uses Micrometer. It is needed because some meters exist only after a failure, or
     * with a feature that this instance does not use.
     */
    private static String readMeterSources() throws IOException {
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                code.append(text.contains("io.micrometer") ? text : "");
            }
        }
        return code.toString();
    }
}
