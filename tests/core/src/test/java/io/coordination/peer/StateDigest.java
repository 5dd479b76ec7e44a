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
final class StateDigest {

    private static final Map<Class<?>, List<NamedField>> FIELDS_BY_CLASS = new ConcurrentHashMap<>();

    /**
     * Fields that are left out of the digest, for one of three reasons. First, some affect only the response to the
     * caller, so no message or grant depends on them. Second, some determine only when and to whom the next request is
     * sent, depending on whether all voters have responded. Both are fixed in the explored settings: the request
     * follows after a third of a lease if that is less than {@code retry}, and goes to all voters as long as none has
     * granted. Third, the last clock reading is irrelevant because the clocks never jump.
     */
    private static final Set<String> IGNORED_FIELDS = Set.of(
            "Vote.holder",
            "Vote.freeAt",
            "Vote.hasOtherWaiters",
            "Vote.hasResponded",
            "PendingReplies.renewCallback",
            "Claim.backoff",
            "RequestSender.refusals",
            "Requester.confirmations",
            "PeerNode.lastReading");

    /**
     * Fields that are omitted if no acquisition attempt is awaiting a response, or if the lease is held. They record
     * when the attempt would be abandoned and which request blocks it.
     */
    private static final Set<String> ATTEMPT_FIELDS =
            Set.of("PendingReplies.calledAt", "Vote.onQueued", "Vote.isBehindEarlierTicket");

    private static final int NULL_MARKER = 1;
    private static final int VISITED_MARKER = 2;
    private static final int LAMBDA_MARKER = 3;

    /** The objects already visited. State machines refer to each other, and each is included only once. */
    private final Set<Object> visited;

    private final Set<String> ignored = new HashSet<>();

    private long high = 0x9E3779B97F4A7C15L;
    private long low = 0xC2B2AE3D27D4EB4FL;

    StateDigest() {
        this(Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private StateDigest(Set<Object> visited) {
        this.visited = visited;
    }

    StateDigest add(@Nullable Object value) {
        if (value == null) {
            mix(NULL_MARKER);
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
            mix(LAMBDA_MARKER);
        } else if (value instanceof Record) {
            addFields(value);
        } else if (!value.getClass().getName().startsWith("io.coordination")) {
            throw new IllegalArgumentException("Cannot compute a digest of " + value.getClass());
        } else if (visited.add(value)) {
            addFields(value);
        } else {
            mix(VISITED_MARKER);
        }
        return this;
    }

    private record NamedField(Field field, String name) {

        @Nullable
        Object valueIn(Object target) {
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
        long highSum = 0;
        long lowSum = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            StateDigest entryDigest =
                    new StateDigest(visited).add(entry.getKey()).add(entry.getValue());
            highSum += entryDigest.high;
            lowSum += entryDigest.low;
        }
        mix(map.size());
        high ^= highSum;
        mix(lowSum);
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
        List<NamedField> relevantFields =
                FIELDS_BY_CLASS.computeIfAbsent(value.getClass(), StateDigest::relevantFields);
        if (value instanceof Claim claim) {
            ignoreStaleFields(claim, relevantFields);
        }
        for (NamedField namedField : relevantFields) {
            if (ignored.isEmpty() || !ignored.contains(namedField.name)) {
                add(namedField.valueIn(value));
            }
        }
    }

    /** Ignores the fields that a claim in its current state does not read before overwriting them. */
    private void ignoreStaleFields(Claim claim, List<NamedField> relevantFields) {
        for (NamedField namedField : relevantFields) {
            String name = namedField.name;
            Object value = namedField.valueIn(claim);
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

    private static List<NamedField> relevantFields(Class<?> type) {
        List<NamedField> result = new ArrayList<>();
        for (Class<?> current = type; current != null && current != Object.class; current = current.getSuperclass()) {
            for (Field field : current.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !isIgnored(field)) {
                    field.setAccessible(true);
                    result.add(new NamedField(field, name(field)));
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
