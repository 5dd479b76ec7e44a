package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The tool of Prometheus that checks and tests rules. */
final class Promtool {

    private Promtool() {}

    /** Fails with what it says, if it finds anything wrong with a file. */
    static void assertThatItAccepts(Path file, String... command) throws IOException, InterruptedException {
        var promtool = new ProcessBuilder(command);
        promtool.command().add(0, Program.PROMTOOL.find().getPath());
        promtool.command().add(file.toAbsolutePath().toString());
        Process running = promtool.redirectErrorStream(true).start();
        String said = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(running.waitFor()).as(said).isZero();
    }
}
