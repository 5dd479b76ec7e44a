package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.TransitionRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a state manager bean, as listed in {@link CoordinationReport}. */
public record StateRow(
        String name, String machine, String state, long version, List<RequestRow> history, String diagram) {

    /**
     * A transition request.
     *
     * @param from the state at the time of the request
     * @param to the requested state; absent if unknown
     * @param event absent if the request named a state instead of an event
     * @param version the version of the state after the request
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RequestRow(
            String outcome,
            String from,
            @Nullable String to,
            @ApplicationData @Nullable String event,
            long version,
            @IsoText Instant at,
            @IsoText Duration took,
            @ApplicationData(Kind.FAILURE) @Nullable String cause) {

        static RequestRow of(TransitionRecord<?> request) {
            return new RequestRow(
                    ReportText.of(request.status()),
                    String.valueOf(request.from()),
                    request.to() == null ? null : request.to().toString(),
                    request.event(),
                    request.version(),
                    request.at(),
                    request.took(),
                    request.cause());
        }
    }

    static StateRow of(AtomicStateManager<?, ?> manager, int maxRows) {
        List<RequestRow> history = manager.history().reversed().stream()
                .limit(maxRows)
                .map(RequestRow::of)
                .toList();
        return new StateRow(
                manager.name(),
                manager.definition().name(),
                String.valueOf(manager.state()),
                manager.version(),
                history,
                manager.definition().toMermaid());
    }
}
