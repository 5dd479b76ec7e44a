package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs promtool, which checks and tests Prometheus rules. */
final class Promtool {

    private Promtool() {}

    /** Fails with promtool's output if it rejects the file. */
    static void assertAccepts(Path file, String... command) throws IOException, InterruptedException {
        var promtool = new ProcessBuilder(command);
        promtool.command().add(0, Program.PROMTOOL.find().getPath());
        promtool.command().add(file.toAbsolutePath().toString());
        Process process = promtool.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
