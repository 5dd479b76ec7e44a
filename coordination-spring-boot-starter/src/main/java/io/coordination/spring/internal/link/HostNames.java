package io.coordination.spring.internal.link;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates the node ids of the instances on this machine. The first instance gets the host name, and further instances
 * get the host name with the suffixes ".2", ".3" and so on. An instance reserves its number with a
 * {@link NumberLock}. Unlike a registration in the store, this lock needs no store, lasts while a context is paused, and is
 * released as soon as its process is killed.
 */
record HostNames(String host, String cluster) {
    private static final Logger log = LoggerFactory.getLogger(HostNames.class);
    private static final int MAX_INSTANCES = 1_024;

    /**
     * Acquires the lowest-numbered name that no instance on this machine holds and that the predicate accepts. The
     * predicate runs while the name is locked.
     */
    NodeName acquireLowest(Predicate<String> filter) {
        for (int number = 1; number <= MAX_INSTANCES; number++) {
            NodeName name = tryAcquire(number);
            if (name == null) {
                continue;
            }
            try {
                if (filter.test(name.name())) {
                    return name;
                }
            } catch (RuntimeException failure) {
                name.close();
                throw failure;
            }
            name.close();
        }
        return unlockedName(1);
    }

    /** Returns whether the node id is derived from this host name and no instance on this machine holds it. */
    boolean isFree(String nodeId) {
        Matcher name = Pattern.compile(Pattern.quote(host) + "(?:\\.([1-9][0-9]{0,8}))?")
                .matcher(nodeId);
        if (!name.matches()) {
            return false;
        }
        try (NodeName acquired = tryAcquire(name.group(1) == null ? 1 : Integer.parseInt(name.group(1)))) {
            return acquired != null;
        }
    }

    /** Returns whether the host name fails to identify the machine, as on serverless platforms. */
    boolean isLocalhost() {
        return host.toLowerCase(Locale.ROOT).matches("localhost(\\.localdomain)?");
    }

    /** Returns a name that needs no lock or reservation. */
    NodeName randomName() {
        return unlockedName(ThreadLocalRandom.current().nextInt(100_000_000, 1_000_000_000));
    }

    private NodeName unlockedName(int number) {
        return new NodeName(number == 1 ? host : host + "." + number, null);
    }

    private @Nullable NodeName tryAcquire(int number) {
        try {
            NumberLock lock = NumberLock.tryAcquire(lockFile(), number);
            return lock == null ? null : new NodeName(unlockedName(number).name(), lock);
        } catch (IOException failure) {
            log.debug(
                    "Instances on this machine cannot lock their numbers, so only the store keeps their node"
                            + " ids distinct",
                    failure);
            return unlockedName(number);
        }
    }

    private Path lockFile() {
        String scope = Integer.toHexString(Objects.hash(host, cluster, System.getProperty("user.name")));
        return Path.of(System.getProperty("java.io.tmpdir"), "coordination-" + scope + ".lock");
    }
}
