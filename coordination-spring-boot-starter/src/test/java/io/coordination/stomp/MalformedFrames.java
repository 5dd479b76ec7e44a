package io.coordination.stomp;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Loads the malformed and edge-case STOMP inputs from {@code nasty-frames.txt}. */
final class MalformedFrames {

    private MalformedFrames() {}

    static List<byte[]> loadAll() {
        try (InputStream in = MalformedFrames.class.getResourceAsStream("nasty-frames.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(MalformedFrames::parseLine)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] parseLine(String line) {
        int repeatMarker = line.lastIndexOf(" * ");
        int times = repeatMarker < 0 ? 1 : Integer.parseInt(line.substring(repeatMarker + 3));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        for (int i = 0; i < times; i++) {
            output.writeBytes(unescape(repeatMarker < 0 ? line : line.substring(0, repeatMarker)));
        }
        return output.toByteArray();
    }

    private static byte[] unescape(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != '\\') {
                bytes.write(text.charAt(i));
                continue;
            }
            switch (text.charAt(++i)) {
                case 'n' -> bytes.write('\n');
                case 'r' -> bytes.write('\r');
                case '0' -> bytes.write(0);
                case '\\' -> bytes.write('\\');
                case 'x' -> {
                    bytes.write(Integer.parseInt(text.substring(i + 1, i + 3), 16));
                    i += 2;
                }
                default -> throw new IllegalArgumentException(text);
            }
        }
        return bytes.toByteArray();
    }
}
