package io.coordination.stomp;

import static org.assertj.core.api.Assertions.fail;

import io.coordination.support.server.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Runs Node.js programs with modules extracted from WebJars. */
final class NodePrograms {

    private final Path folder;

    NodePrograms(Path folder) {
        this.folder = folder;
    }

    static Path findNodeExecutable() {
        return Program.find("Install Node.js 26 or newer", "node", "nodejs");
    }

    /** Extracts a WebJar as a Node.js module with the given name. */
    void addModule(String webjar, String module) throws IOException {
        String marker = "META-INF/maven/org.webjars.npm/" + webjar + "/pom.properties";
        URL url = getClass().getClassLoader().getResource(marker);
        try (JarFile jar = ((JarURLConnection) url.openConnection()).getJarFile()) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                String prefix = "META-INF/resources/webjars/" + webjar + "/";
                if (!entry.isDirectory() && entry.getName().startsWith(prefix)) {
                    // The prefix is followed by the version
                    String path = entry.getName().substring(entry.getName().indexOf('/', prefix.length()) + 1);
                    Path target = folder.resolve("node_modules").resolve(module).resolve(path);
                    Files.createDirectories(target.getParent());
                    try (InputStream in = jar.getInputStream(entry);
                            OutputStream out = Files.newOutputStream(target)) {
                        in.transferTo(out);
                    }
                }
            }
        }
    }

    /** Runs the script to completion and returns the lines that it printed. */
    List<String> run(String script, String... arguments) throws IOException, InterruptedException {
        Path file = folder.resolve(script);
        try (InputStream in = getClass().getResourceAsStream(script)) {
            Files.write(file, in.readAllBytes());
        }
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of(findNodeExecutable().toString(), file.toString()), Stream.of(arguments))
                                .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean hasExited = process.waitFor(60, TimeUnit.SECONDS);
        process.destroyForcibly();
        List<String> lines = Files.readAllLines(output, StandardCharsets.UTF_8);
        if (!hasExited) {
            fail("The script did not exit in time. Output: " + lines);
        }
        return lines;
    }
}
