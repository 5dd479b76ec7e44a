package io.coordination.sample;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;

/** A Logback converter that adds the name of the current thread's instance to each log line. */
public final class InstanceNameConverter extends ClassicConverter {

    @Override
    public String convert(ILoggingEvent event) {
        return InstanceThreadGroup.current();
    }
}
