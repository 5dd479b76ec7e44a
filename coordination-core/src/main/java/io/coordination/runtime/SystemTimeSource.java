package io.coordination.runtime;

import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Instant;

/** The system clocks. Thread-safe. */
public final class SystemTimeSource implements TimeSource {

    private final long origin = System.nanoTime();

    @Override
    public Moment now() {
        long micros = micros();
        return new Moment(nanos(), micros);
    }

    @Override
    public long micros() {
        Instant wall = Instant.now();
        return wall.getEpochSecond() * 1_000_000 + wall.getNano() / 1_000;
    }

    @Override
    public long nanos() {
        return System.nanoTime() - origin;
    }
}
