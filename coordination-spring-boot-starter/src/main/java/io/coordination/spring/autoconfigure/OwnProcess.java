package io.coordination.spring.autoconfigure;

import io.coordination.ProcessId;
import io.coordination.peer.DataDirectory;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.Workers;
import io.coordination.time.HybridClock;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * This process, as its links, its vote and its lock manager share it.
 *
 * @param clock for tickets and fencing tokens
 * @param directory null if none is configured
 */
record OwnProcess(
        ProcessId id,
        TimeSource time,
        HybridClock clock,
        Scheduler scheduler,
        @Nullable DataDirectory directory,
        NodeName name)
        implements AutoCloseable {

    static OwnProcess begin(NodeName name, @Nullable String dataDirectory, TimeSource time) {
        String node = name.name();
        long wallMillis = time.now().micros() / 1_000;
        DataDirectory directory = null;
        long incarnation = wallMillis;
        if (StringUtils.hasText(dataDirectory)) {
            directory = new DataDirectory(Path.of(dataDirectory), node, Workers.onDemand("coordination-data"));
            incarnation = directory.nextIncarnation(wallMillis);
        }
        return new OwnProcess(
                new ProcessId(node, incarnation), time, new HybridClock(), new SystemScheduler(time), directory, name);
    }

    @Override
    public void close() throws IOException {
        scheduler.close();
        if (directory != null) {
            directory.close();
        }
        name.close();
    }
}
