package io.coordination.benchmarks.loopback;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.logging.LogManager;
import org.slf4j.LoggerFactory;

/** Suppresses the log output of the benchmarked libraries, most of which reports other instances shutting down. */
public final class LogSilencer {

    private static final List<String> NOISY_LOGGERS = List.of(
            "org.apache.zookeeper",
            "org.apache.curator",
            "org.redisson",
            "org.jgroups",
            "org.springframework.integration");

    private LogSilencer() {}

    public static void silence() {
        LogManager.getLogManager().reset();
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        loggers.getLogger("ROOT").setLevel(Level.ERROR);
        NOISY_LOGGERS.forEach(name -> loggers.getLogger(name).setLevel(Level.OFF));
    }
}
