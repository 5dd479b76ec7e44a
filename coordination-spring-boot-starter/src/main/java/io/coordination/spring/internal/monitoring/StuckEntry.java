package io.coordination.spring.internal.monitoring;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A stuck operation for readers of the endpoint {@code stuckoperations}.
 *
 * @param arguments one line for each step to undo; null if data is hidden
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StuckEntry(
        @JsonUnwrapped StuckRow row,
        @ApplicationData(Kind.CONTENT) @Nullable String arguments) {}
