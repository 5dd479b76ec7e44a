package io.coordination.runtime.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects bytes, and stops their writer at a limit. */
public final class LimitedOutput extends OutputStream {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private long room;

    private LimitedOutput(int maxBytes) {
        room = maxBytes;
    }

    /** Returns null if the writer has exceeded the limit, however it has wrapped or hidden that failure. */
    public static byte @Nullable [] collect(int maxBytes, Consumer<OutputStream> writer) {
        LimitedOutput output = new LimitedOutput(maxBytes);
        try {
            writer.accept(output);
        } catch (RuntimeException failure) {
            if (output.room >= 0) {
                throw failure;
            }
        }
        return output.room < 0 ? null : output.bytes.toByteArray();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] array, int offset, int length) throws IOException {
        room -= length;
        if (room < 0) {
            throw new IOException("The output exceeds its limit.");
        }
        bytes.write(array, offset, length);
    }
}
