package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class AlertTests {

    private static final Path TEST_CASES_FILE =
            DeploymentFiles.FOLDER.resolve("prometheus/coordination.rules.test.yml");

    /** The YAML file has the input series and the expected alerts. */
    @Test
    void alertsFireOnlyWhenExpected() throws IOException, InterruptedException {
        Promtool.assertAccepts(TEST_CASES_FILE, "test", "rules");
    }

    @Test
    void eachAlertHasATestCase() {
        String cases = DeploymentFiles.read(TEST_CASES_FILE);

        assertThat(alertNames())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(cases).contains("alertname=\"" + name + "\""));
    }

    @Test
    void eachAlertLinksToItsRunbookSection() {
        List<String> sections = DeploymentFiles.read(DeploymentFiles.GUIDE)
                .lines()
                .filter(line -> line.startsWith("### Coordination"))
                .map(line -> line.substring("### ".length()))
                .toList();

        assertThat(sections).containsExactlyElementsOf(alertNames());
        assertThat(DeploymentFiles.alerts())
                .allSatisfy(alert -> assertThat(
                                alert.path("annotations").path("runbook").asString())
                        .isEqualTo("docs/production/runbook.md#"
                                + alert.path("alert").asString().toLowerCase(Locale.ROOT)));
    }

    private static List<String> alertNames() {
        return DeploymentFiles.alerts()
                .map(alert -> alert.path("alert").asString())
                .toList();
    }
}
