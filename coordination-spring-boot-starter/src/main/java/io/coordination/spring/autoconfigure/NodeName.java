package io.coordination.spring.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/**
 * The node id. By default it is the host name; further copies on a machine add ".2", ".3". A copy holds its number as a
 * lock on a temporary file. So a restarted copy gets its name back at once, also after it was killed.
 *
 * @param lock null if it holds no number
 */
record NodeName(String name, @Nullable FileLock lock) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeName.class);
    private static final int MOST = 1_024;

    /** Never closed: closing any channel of a file releases all locks of this process on it. */
    private static final Map<Path, FileChannel> FILES = new HashMap<>();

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

    static NodeName claim(String host, String application) {
        String scope = Integer.toHexString(Objects.hash(host, application, System.getProperty("user.name")));
        try {
            FileChannel file = open(Path.of(System.getProperty("java.io.tmpdir"), "coordination-" + scope + ".lock"));
            for (int number = 1; number <= MOST; number++) {
                FileLock lock = tryLock(file, number);
                if (lock != null) {
                    return new NodeName(number == 1 ? host : host + "." + number, lock);
                }
            }
        } catch (IOException readOnly) {
            log.debug("Copies on this machine cannot number themselves. This one takes the host name.", readOnly);
        }
        return new NodeName(host, null);
    }

    private static FileChannel open(Path path) throws IOException {
        synchronized (FILES) {
            FileChannel file = FILES.get(path);
            if (file == null) {
                file = FileChannel.open(
                        path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
                FILES.put(path, file);
            }
            return file;
        }
    }

    private static @Nullable FileLock tryLock(FileChannel file, int number) throws IOException {
        try {
            return file.tryLock(number, 1, false);
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.release();
        }
    }
}
