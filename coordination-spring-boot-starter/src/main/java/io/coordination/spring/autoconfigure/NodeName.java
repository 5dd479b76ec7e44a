package io.coordination.spring.autoconfigure;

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
 * The node id, with the lock by which {@link HostNames} keeps it from other copies on this machine.
 *
 * @param lock null if it holds no number
 */
record NodeName(String name, @Nullable FileLock lock) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeName.class);

    /** The environment first: containers have the name there, and the resolver may wait for a DNS server. */
    static String ofThisMachine(Map<String, String> environment) {
        for (String variable : List.of("HOSTNAME", "COMPUTERNAME")) {
            String name = environment.get(variable);
            if (StringUtils.hasText(name)) {
                return name;
            }
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameWithoutAddress) {
            return "localhost";
        }
    }

    @Override
    public void close() {
        try {
            if (lock != null) {
                lock.release();
            }
        } catch (IOException failure) {
            log.debug("The node id {} stays locked until this process ends", name, failure);
        }
    }
}
