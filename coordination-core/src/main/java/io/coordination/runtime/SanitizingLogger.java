package io.coordination.runtime;

import io.coordination.Internal;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Applies {@link LogText#of} to the arguments and exceptions of log messages. Safe values are passed on unchanged. The
 * message pattern must be a constant, and markers are ignored.
 *
 * @hidden
 */
@Internal
public final class SanitizingLogger extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1L;

    private final transient Logger target;

    private SanitizingLogger(String name) {
        this.target = LoggerFactory.getLogger(name);
        this.name = name;
    }

    /** {@return a logger for messages that may contain text from another process or from the store} */
    public static Logger named(String name) {
        return new SanitizingLogger(name);
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        LoggingEventBuilder eventBuilder = target.atLevel(level);
        if (eventBuilder instanceof CallerBoundaryAware boundaryAware) {
            boundaryAware.setCallerBoundary(getFullyQualifiedCallerName());
        }
        Throwable safeFailure = failure == null ? null : SanitizedException.of(failure);
        Object[] safeArguments = arguments == null
                ? new Object[0]
                : Arrays.stream(arguments).map(SanitizingLogger::sanitize).toArray();
        eventBuilder.setCause(safeFailure).log(pattern, safeArguments);
    }

    private static Object sanitize(Object argument) {
        if (argument instanceof Duration duration) {
            return LogText.of(duration);
        }
        String text = MessageFormatter.basicArrayFormat("{}", new Object[] {argument});
        String safe = LogText.of(text);
        return safe.equals(text) ? argument : safe;
    }

    /** Makes the log report the caller of this class as the source of a message. */
    @Override
    protected String getFullyQualifiedCallerName() {
        return AbstractLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }
}
