package io.coordination.spring.page;

import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.RingBuffer;
import io.coordination.spring.page.Activity.Contention;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Counts the waits for each lock over the last 15 minutes, using bounded memory. Thread-safe. */
final class ContendedLocks {

    /**
     * The maximum number of keys, and of names, tracked per minute. Further keys are counted under the name of their
     * lock, and further names are dropped.
     */
    static final int MAX_KEYS = 64;

    private static final int MINUTES = 15;

    private record Minute(Map<Resource, Contention> byKey, Map<String, Contention> otherKeysByName) {
        Minute() {
            this(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }
    }

    private final RingBuffer<Minute> minutes = new RingBuffer<>(MINUTES);
    private volatile Minute current = new Minute();

    ContendedLocks() {
        minutes.add(current);
    }

    void add(Resource resource, long micros, boolean failed) {
        Minute minute = current;
        Resource lock = withoutPermitNumber(resource);
        boolean byKey = hasCapacity(minute.byKey, lock);
        Contention wait = Contention.of(lock.name(), byKey ? lock.key() : null, micros, failed);
        if (byKey) {
            minute.byKey.merge(lock, wait, Contention::plus);
        } else if (hasCapacity(minute.otherKeysByName, lock.name())) {
            minute.otherKeysByName.merge(lock.name(), wait, Contention::plus);
        }
    }

    private static <K> boolean hasCapacity(Map<K, Contention> map, K key) {
        return map.size() < MAX_KEYS || map.containsKey(key);
    }

    private static Resource withoutPermitNumber(Resource resource) {
        int separator = resource.key().lastIndexOf(Permit.SEPARATOR);
        return separator < 0
                ? resource
                : Resource.of(resource.name(), resource.key().substring(0, separator));
    }

    /** Starts a new minute and discards the oldest one. */
    void startNextMinute() {
        Minute next = new Minute();
        minutes.add(next);
        current = next;
    }

    List<Contention> top(int limit) {
        return Contention.top(
                minutes.newestFirst().stream()
                        .flatMap(minute -> Stream.of(minute.byKey.values(), minute.otherKeysByName.values()))
                        .flatMap(Collection::stream)
                        .toList(),
                limit);
    }
}
