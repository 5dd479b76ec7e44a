package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class AlertTests {

    private static final Path CASES = OperatingFiles.FOLDER.resolve("prometheus/coordination.rules.test.yml");

    /** What the series are, and which alerts they cause, is in the file. */
    @Test
    void alertsFireForWhatTheyAreAboutAndForNothingElse() throws IOException, InterruptedException {
        Promtool.assertThatItAccepts(CASES, "test", "rules");
    }

    @Test
    void eachAlertFiresInSomeCase() {
        String cases = OperatingFiles.read(CASES);

        assertThat(names()).isNotEmpty().allSatisfy(name -> assertThat(cases).contains("alertname=\"" + name + "\""));
    }

    @Test
    void eachAlertNamesItsSectionOfTheGuide() {
        List<String> sections = OperatingFiles.read(OperatingFiles.GUIDE)
                .lines()
                .filter(line -> line.startsWith("### Coordination"))
                .map(line -> line.substring("### ".length()))
                .toList();

        assertThat(sections).containsExactlyElementsOf(names());
        assertThat(OperatingFiles.alerts())
                .allSatisfy(alert -> assertThat(
                                alert.path("annotations").path("runbook").asString())
                        .isEqualTo("docs/operating.md#"
                                + alert.path("alert").asString().toLowerCase(Locale.ROOT)));
    }

    private static List<String> names() {
        return OperatingFiles.alerts()
                .map(alert -> alert.path("alert").asString())
                .toList();
    }
}
