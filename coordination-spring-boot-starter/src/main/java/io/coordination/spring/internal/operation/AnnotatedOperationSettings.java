package io.coordination.spring.internal.operation;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.OperationOptions;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Parses the attributes of {@code @AtomicOperation} as overrides of the executor's defaults. */
final class AnnotatedOperationSettings {

    private static final String NO_LIMIT = "none";

    private final AnnotationAttributes attributes;
    private UnaryOperator<OperationOptions> overrides = options -> options;

    AnnotatedOperationSettings(AnnotationAttributes attributes) {
        this.attributes = attributes;
    }

    UnaryOperator<OperationOptions> read(AtomicOperation annotation) {
        readLimit("timeout", annotation.timeout(), OperationOptions::withTimeout);
        readLimit("queueTimeout", annotation.queueTimeout(), OperationOptions::withQueueTimeout);
        readLimit("deadline", annotation.deadline(), OperationOptions::withDeadline);
        readDuration("retryBackoff", annotation.retryBackoff(), (o, value) -> o.withRetries(o.retries(), value));
        readDuration("cancelGrace", annotation.cancelGrace(), OperationOptions::withCancelGrace);
        readDuration("rollbackTimeout", annotation.rollbackTimeout(), OperationOptions::withRollbackTimeout);
        readNumber("retries", annotation.retries(), (o, value) -> o.withRetries(value, o.retryBackoff()));
        readNumber("rollbackAttempts", annotation.rollbackAttempts(), OperationOptions::withRollbackAttempts);
        readChoice("priority", annotation.priority(), OperationOptions::withPriority);
        readChoice("interrupt", annotation.interrupt(), OperationOptions::withInterrupt);
        readChoice("onAbandoned", annotation.onAbandoned(), OperationOptions::withOnAbandoned);
        readChoice("whenDuplicate", annotation.whenDuplicate(), OperationOptions::withWhenDuplicate);
        return overrides;
    }

    private <T> void readChoice(
            String attribute, Object values, BiFunction<OperationOptions, T, OperationOptions> change) {
        addOverride(attributes.<T>readSingleValue(attribute, values), change);
    }

    private void readLimit(
            String attribute, String text, BiFunction<OperationOptions, @Nullable Duration, OperationOptions> change) {
        String resolved = attributes.text(attribute, text);
        if (resolved.equals(NO_LIMIT)) {
            append(options -> change.apply(options, null));
        } else {
            readDuration(attribute, resolved, change);
        }
    }

    private void readDuration(
            String attribute, String text, BiFunction<OperationOptions, Duration, OperationOptions> change) {
        addOverride(attributes.readDuration(attribute, text, checkFor(change)), change);
    }

    private void readNumber(
            String attribute, int number, BiFunction<OperationOptions, Integer, OperationOptions> change) {
        addOverride(attributes.readNumber(attribute, number, checkFor(change)), change);
    }

    /** Applies a value to the default options, which throw an exception if it is invalid. */
    private static <T> Consumer<T> checkFor(BiFunction<OperationOptions, T, OperationOptions> change) {
        return value -> Objects.requireNonNull(change.apply(OperationOptions.defaults(), value));
    }

    private <T> void addOverride(@Nullable T value, BiFunction<OperationOptions, T, OperationOptions> change) {
        if (value != null) {
            append(options -> change.apply(options, value));
        }
    }

    private void append(UnaryOperator<OperationOptions> change) {
        UnaryOperator<OperationOptions> previous = overrides;
        overrides = options -> change.apply(previous.apply(options));
    }
}
