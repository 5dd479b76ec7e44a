package io.coordination.spring.internal.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/**
 * The node id, together with the file lock by which {@link HostNames} prevents other instances on this machine from
 * using it.
 *
 * @param lock the file lock, or null if the node id is not reserved on this machine
 */
public record NodeName(String name, @Nullable FileLock lock) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeName.class);

    /**
     * Returns the host name. The environment is checked first, because containers provide the name there and the
     * resolver may block on a DNS server.
     */
    public static String localHostName(Map<String, String> environment) {
        for (String variable : List.of("HOSTNAME", "COMPUTERNAME")) {
            String name = environment.get(variable);
            if (StringUtils.hasText(name)) {
                return name;
            }
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return "localhost";
        }
    }

    /** Whether a default name is one of {@link HostNames#randomName}. */
    public boolean isRandom() {
        return name.matches(".*\\.\\d{9}");
    }

    @Override
    public void close() {
        try {
            if (lock != null) {
                lock.release();
            }
        } catch (IOException failure) {
            log.debug("Failed to release the node id {}; it stays locked until this process exits", name, failure);
        }
    }
}
