package io.coordination.peer;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A fingerprint of the entire state of a protocol state machine: the values of all its fields and of the objects that
 * they refer to. Two states with the same fingerprint are treated as equal.
 */
final class Digest {

    private static final Map<Class<?>, List<Part>> PARTS = new ConcurrentHashMap<>();

    /**
     * Fields that are omitted, for three reasons. Some affect only the response to the caller, so no message or grant
     * depends on them. Others depend on whether all voters have responded, and determine only the time and the
     * recipients of the next request. In the explored settings both are fixed: the request follows after a third of a
     * lease if that is less than {@code retry}, and goes to all voters as long as none has granted. The last clock
     * reading is omitted because the clocks never jump.
     */
    private static final Set<String> IGNORED_FIELDS = Set.of(
            "Vote.holder",
            "Vote.freeAt",
            "Vote.othersWait",
            "Vote.answered",
            "PendingReplies.renew",
            "Claim.backoff",
            "RequestSender.refusals",
            "Requester.confirmations",
            "PeerNode.lastReading");

    /**
     * Fields that are omitted while no attempt awaits a response or the lease is held: when the attempt would be
     * abandoned, and which request blocks it.
     */
    private static final Set<String> ATTEMPT_FIELDS =
            Set.of("PendingReplies.calledAt", "Vote.queued", "Vote.behindEarlier");

    private static final int NULL = 1;
    private static final int SEEN = 2;
    private static final int FUNCTION = 3;

    /** The objects already visited. State machines refer to each other, and each is included only once. */
    private final Set<Object> seen;

    private final Set<String> ignored = new HashSet<>();

    private long high = 0x9E3779B97F4A7C15L;
    private long low = 0xC2B2AE3D27D4EB4FL;

    Digest() {
        this(Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private Digest(Set<Object> seen) {
        this.seen = seen;
    }

    Digest add(@Nullable Object value) {
        if (value == null) {
            mix(NULL);
        } else if (value instanceof AtomicLong number) {
            mix(number.get());
        } else if (value instanceof Number number) {
            mix(number.longValue());
        } else if (value instanceof Boolean || value instanceof String || value instanceof Enum<?>) {
            mix(value.toString().hashCode());
        } else if (value instanceof Duration duration) {
            mix(duration.toNanos());
        } else if (value instanceof boolean[] flags) {
            for (boolean flag : flags) {
                add(flag);
            }
        } else if (value instanceof Map<?, ?> map) {
            addUnordered(map);
        } else if (value instanceof Collection<?> collection) {
            mix(collection.size());
            collection.forEach(this::add);
        } else if (value.getClass().isHidden()) {
            mix(FUNCTION);
        } else if (value instanceof Record) {
            addFields(value);
        } else if (!value.getClass().getName().startsWith("io.coordination")) {
            throw new IllegalArgumentException("Cannot compute a digest of " + value.getClass());
        } else if (seen.add(value)) {
            addFields(value);
        } else {
            mix(SEEN);
        }
        return this;
    }

    private record Part(Field field, String name) {

        @Nullable
        Object of(Object target) {
            try {
                return field.get(target);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    record Value(long high, long low) {}

    Value value() {
        return new Value(high, low);
    }

    private void addUnordered(Map<?, ?> map) {
        long highs = 0;
        long lows = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Digest current = new Digest(seen).add(entry.getKey()).add(entry.getValue());
            highs += current.high;
            lows += current.low;
        }
        mix(map.size());
        high ^= highs;
        mix(lows);
    }

    private void mix(long value) {
        high = (high ^ value) * 0xff51afd7ed558ccdL;
        high ^= high >>> 32;
        low = Long.rotateLeft(low ^ value, 31) * 0x9FB21C651E98DF25L;
        low ^= low >>> 29;
    }

    private void addFields(Object value) {
        if (value instanceof Recovery recovery && recovery.isRecovered()) {
            // The responses that a recovering voter has received matter only until it has rejoined
            add(recovery.coldVector());
            return;
        }
        List<Part> parts = PARTS.computeIfAbsent(value.getClass(), Digest::parts);
        if (value instanceof Claim claim) {
            ignoreStaleFields(claim, parts);
        }
        for (Part part : parts) {
            if (ignored.isEmpty() || !ignored.contains(part.name)) {
                add(part.of(value));
            }
        }
    }

    /** Ignores the fields that a claim in its current state does not read before overwriting them. */
    private void ignoreStaleFields(Claim claim, List<Part> parts) {
        for (Part part : parts) {
            String name = part.name;
            Object value = part.of(claim);
            if (value instanceof PendingReplies replies && !replies.isAcquisitionPending()) {
                ignored.addAll(ATTEMPT_FIELDS);
            } else if (name.equals("Claim.collected") && Boolean.TRUE.equals(value)) {
                ignored.add("Claim.collectDeadline");
            } else if (name.equals("Claim.nextRequestAt")
                    && Long.valueOf(Timers.NEVER).equals(value)) {
                ignored.add("Claim.renewStamp");
            }
        }
    }

    private static String name(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    private static List<Part> parts(Class<?> type) {
        List<Part> result = new ArrayList<>();
        for (Class<?> current = type; current != null && current != Object.class; current = current.getSuperclass()) {
            for (Field field : current.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !isIgnored(field)) {
                    field.setAccessible(true);
                    result.add(new Part(field, name(field)));
                }
            }
        }
        return result;
    }

    private static boolean isIgnored(Field field) {
        Class<?> type = field.getType();
        boolean isSetting = type == PeerGroup.class || type == PeerTimes.class;
        // Timers are derived from the records and claims, and contain change counters
        return isSetting || type == Timers.class || type == Outbox.class || IGNORED_FIELDS.contains(name(field));
    }
}
