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
    private final ch.qos.logback.classic.Logger logbackLogger =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("sanitized");
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            // Logback can determine the caller only while it is still on the stack
            event.getCallerData();
            super.append(event);
        }
    };

    @BeforeEach
    void startCapturing() {
        appender.start();
        logbackLogger.addAppender(appender);
        logbackLogger.setAdditive(false);
        logbackLogger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopCapturing() {
        logbackLogger.detachAppender(appender);
    }

    @Test
    void argumentsCannotForgeLogLines() {
        log.warn("{} and {}", "a\r\nb", List.of("c\u2028d\u001b"));
        log.atInfo().log("{}", "e\nf");
        log.debug("{}", "not logged");

        assertThat(appender.list).map(ILoggingEvent::getFormattedMessage).containsExactly("a??b and [c?d?]", "e?f");
    }

    @Test
    void causesAndSuppressedExceptionsCannotForgeLogLines() {
        Exception cause = new IllegalArgumentException("a\nforged");
        Exception failure = new IllegalStateException("safe", cause);
        failure.addSuppressed(new ArithmeticException("b\nforged"));
        cause.addSuppressed(failure);

        log.error("{} has failed", "The operation", failure);
        log.atWarn().setCause(failure).log("The operation has failed");

        assertThat(appender.list)
                .hasSize(2)
                .allSatisfy(event -> assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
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

        assertThat(ThrowableProxyUtil.asString(appender.list.get(0).getThrowableProxy()))
                .doesNotContain("forged");
    }

    @Test
    void safeLineKeepsItsArgumentsExceptionAndCaller() {
        Exception failure = new IllegalStateException("safe");

        log.warn("{} of {}", 1, null, failure);

        ILoggingEvent event = appender.list.get(0);
        assertThat(event.getMessage()).isEqualTo("{} of {}");
        assertThat(event.getArgumentArray()).containsExactly(1, null);
        assertThat(((ThrowableProxy) event.getThrowableProxy()).getThrowable()).isSameAs(failure);
        assertThat(event.getCallerData()[0].getClassName()).isEqualTo(getClass().getName());
    }
}
