package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Reads message files. Each line has a name, a colon, and the message bytes in hex, optionally separated by spaces. */
public final class WireSampleFiles {

    private WireSampleFiles() {}

    /**
     * Reads the messages of a file, by name.
     *
     * @param testClass the class in whose package the file is located
     */
    public static Map<String, Body> of(Class<?> testClass, String file) {
        Map<String, Body> messages = new LinkedHashMap<>();
        for (String line : read(testClass, file).lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            int colon = line.indexOf(':');
            String hex = line.substring(colon + 1).replace(" ", "");
            if (colon < 0
                    || messages.put(
                                    line.substring(0, colon),
                                    Body.of(HexFormat.of().parseHex(hex)))
                            != null) {
                throw new IllegalArgumentException(
                        "In " + file + ", this line has a missing or duplicate name: " + line);
            }
        }
        return messages;
    }

    /** Fails with the name of the message if this build writes different bytes than the released builds. */
    public static void assertWrittenAsReleased(Map<String, Body> written, Map<String, Body> released) {
        assertThat(written).as("written messages").containsOnlyKeys(released.keySet());
        released.forEach((name, body) -> assertThat(hex(written.get(name)))
                .as(
                        "The message \"%s\" has changed. Released instances read only version 1: add"
                                + " version 2 instead of changing it.",
                        name)
                .isEqualTo(hex(body)));
    }

    static String hex(Body body) {
        return HexFormat.of().formatHex(body.bytes());
    }

    private static String read(Class<?> testClass, String file) {
        try (InputStream in = Objects.requireNonNull(testClass.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
