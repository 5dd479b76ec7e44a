package io.coordination.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class SanitizingLoggerTests {

    private final Logger log = SanitizingLogger.named("sanitized");
    private final ch.qos.logback.classic.Logger target =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("sanitized");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent line) {
            // Logback can determine the caller only while it is still on the stack
            line.getCallerData();
            super.append(line);
        }
    };

    @BeforeEach
    void capture() {
        lines.start();
        target.addAppender(lines);
        target.setAdditive(false);
        target.setLevel(Level.INFO);
    }

    @AfterEach
    void stopCapturing() {
        target.detachAppender(lines);
    }

    @Test
    void argumentsCannotForgeLogLines() {
        log.warn("{} and {}", "a\r\nb", List.of("c\u2028d\u001b"));
        log.atInfo().log("{}", "e\nf");
        log.debug("{}", "not logged");

        assertThat(lines.list).map(ILoggingEvent::getFormattedMessage).containsExactly("a??b and [c?d?]", "e?f");
    }

    @Test
    void causesAndSuppressedExceptionsCannotForgeLogLines() {
        Exception cause = new IllegalArgumentException("a\nforged");
        Exception failure = new IllegalStateException("safe", cause);
        failure.addSuppressed(new ArithmeticException("b\nforged"));
        cause.addSuppressed(failure);

        log.error("{} has failed", "The operation", failure);
        log.atWarn().setCause(failure).log("The operation has failed");

        assertThat(lines.list)
                .hasSize(2)
                .allSatisfy(line -> assertThat(ThrowableProxyUtil.asString(line.getThrowableProxy()))
                        .contains(
                                "IllegalStateException: safe",
                                "IllegalArgumentException: a?forged",
                                "ArithmeticException: b?forged")
                        .contains("at " + getClass().getName())
                        .doesNotContain("\nforged"));
    }

    @Test
    void longCauseChainIsTruncated() {
        Exception failure = new IllegalStateException("a\nforged");
        for (int i = 0; i < 500; i++) {
            failure = new IllegalStateException("safe", failure);
        }

        log.error("The operation has failed", failure);

        assertThat(ThrowableProxyUtil.asString(lines.list.get(0).getThrowableProxy()))
                .doesNotContain("forged");
    }

    @Test
    void safeLineKeepsItsArgumentsExceptionAndCaller() {
        Exception failure = new IllegalStateException("safe");

        log.warn("{} of {}", 1, null, failure);

        ILoggingEvent line = lines.list.get(0);
        assertThat(line.getMessage()).isEqualTo("{} of {}");
        assertThat(line.getArgumentArray()).containsExactly(1, null);
        assertThat(((ThrowableProxy) line.getThrowableProxy()).getThrowable()).isSameAs(failure);
        assertThat(line.getCallerData()[0].getClassName()).isEqualTo(getClass().getName());
    }
}
