package io.coordination.spring.actuate;

import io.coordination.connection.ConnectionStatus;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;

/** A connection of an instance, as listed in {@link CoordinationReport}. */
public record ConnectionRow(
        String process,
        String name,
        String state,
        long version,
        @IsoText Duration age,
        boolean suspected) {

    static ConnectionRow of(ConnectionStatus status) {
        return new ConnectionRow(
                status.owner().toString(),
                status.name(),
                ReportText.of(status.state()),
                status.version(),
                status.age(),
                status.isSuspected());
    }
}
