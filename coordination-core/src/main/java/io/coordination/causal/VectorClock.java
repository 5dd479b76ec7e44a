package io.coordination.causal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The number of events of each member that a process knows about. A member without an entry counts as 0. In JSON, a clock is an object such as <code>{"a":3,"b":1}</code>.
 *
 * <p>Immutable. Clocks derived from one another share their array of member names, so they can be compared and merged
 * without comparing the names.
 *
 * <p>Source: C. Fidge, "Timestamps in message-passing systems that preserve the partial ordering", 1988; F. Mattern,
 * "Virtual time and global states of distributed systems", 1989.
 */
public final class VectorClock {

    /** The maximum length of a member name. A name must not contain control characters or unpaired surrogates. */
    public static final int LONGEST_NAME = 256;

    private static final VectorClock EMPTY = new VectorClock(new String[0], new long[0]);

    /** The member names, sorted and without duplicates. */
    private final String[] names;

    private final long[] counts;

    private VectorClock(String[] names, long[] counts) {
        this.names = names;
        this.counts = counts;
    }

    /** {@return an empty clock} */
    public static VectorClock empty() {
        return EMPTY;
    }

    /**
     * {@return a clock with a count of 0 for the given members} Clocks derived from it share its array of member names,
     * which makes comparing and merging them faster.
     */
    public static VectorClock among(Collection<String> members) {
        String[] names = members.stream()
                .map(VectorClock::requireName)
                .distinct()
                .sorted()
                .toArray(String[]::new);
        return new VectorClock(names, new long[names.length]);
    }

    /**
     * {@return a clock with the given event counts by member}
     *
     * @throws IllegalArgumentException if a count is negative or a name is invalid
     */
    @JsonCreator
    public static VectorClock of(Map<String, Long> entries) {
        SortedMap<String, Long> sorted = new TreeMap<>(entries);
        String[] names = new String[sorted.size()];
        long[] counts = new long[sorted.size()];
        int i = 0;
        for (Map.Entry<String, Long> entry : sorted.entrySet()) {
            names[i] = requireName(entry.getKey());
            counts[i++] = requireCount(entry.getKey(), entry.getValue());
        }
        return new VectorClock(names, counts);
    }

    /** {@return the number of known events of a member, or 0 if there are none} */
    public long get(String member) {
        int index = Arrays.binarySearch(names, member);
        return index < 0 ? 0 : counts[index];
    }

    /** {@return a copy of this clock with the count of a member incremented} */
    public VectorClock next(String member) {
        return with(member, get(member) + 1);
    }

    /** {@return a copy of this clock with the given non-negative count for a member} */
    public VectorClock with(String member, long count) {
        requireCount(member, count);
        int index = Arrays.binarySearch(names, member);
        if (index >= 0) {
            long[] changed = counts.clone();
            changed[index] = count;
            return new VectorClock(names, changed);
        }
        requireName(member);
        int insertionPoint = -index - 1;
        String[] newNames = Arrays.copyOf(names, names.length + 1);
        long[] newCounts = Arrays.copyOf(counts, names.length + 1);
        newNames[insertionPoint] = member;
        newCounts[insertionPoint] = count;
        System.arraycopy(names, insertionPoint, newNames, insertionPoint + 1, names.length - insertionPoint);
        System.arraycopy(counts, insertionPoint, newCounts, insertionPoint + 1, names.length - insertionPoint);
        return new VectorClock(newNames, newCounts);
    }

    /** Like {@link #with}, but may modify this clock. Use only on a new clock that has not been shared yet. */
    VectorClock overwrite(String member, long count) {
        int index = Arrays.binarySearch(names, member);
        if (index < 0) {
            return with(member, count);
        }
        counts[index] = count;
        return this;
    }

    /**
     * {@return a copy of this clock without a member that has left permanently} The result cannot be compared with
     * clocks that still count that member.
     */
    public VectorClock without(String member) {
        int index = Arrays.binarySearch(names, member);
        if (index < 0) {
            return this;
        }
        String[] remainingNames = Arrays.copyOf(names, names.length - 1);
        long[] remainingCounts = Arrays.copyOf(counts, names.length - 1);
        System.arraycopy(names, index + 1, remainingNames, index, remainingNames.length - index);
        System.arraycopy(counts, index + 1, remainingCounts, index, remainingNames.length - index);
        return new VectorClock(remainingNames, remainingCounts);
    }

    /** {@return a clock with the higher count of each member} */
    public VectorClock merge(VectorClock other) {
        if (names == other.names) {
            return mergeSameMembers(other);
        }
        if (other.counts.length == 0) {
            return this;
        }
        if (counts.length == 0) {
            return other;
        }
        return Arrays.equals(names, other.names) ? mergeSameMembers(other) : mergeDifferentMembers(other);
    }

    private VectorClock mergeSameMembers(VectorClock other) {
        long[] merged = new long[counts.length];
        for (int i = 0; i < merged.length; i++) {
            merged[i] = Math.max(counts[i], other.counts[i]);
        }
        return new VectorClock(names, merged);
    }

    private VectorClock mergeDifferentMembers(VectorClock other) {
        String[] allNames = new String[names.length + other.names.length];
        long[] allCounts = new long[allNames.length];
        int size = 0;
        int i = 0;
        int j = 0;
        while (i < names.length || j < other.names.length) {
            int order = order(other, i, j);
            allNames[size] = order <= 0 ? names[i] : other.names[j];
            allCounts[size++] = Math.max(order <= 0 ? counts[i] : 0, order >= 0 ? other.counts[j] : 0);
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return size == names.length
                ? new VectorClock(names, Arrays.copyOf(allCounts, size))
                : new VectorClock(Arrays.copyOf(allNames, size), Arrays.copyOf(allCounts, size));
    }

    /** {@return how this clock relates to another one: {@link ClockOrder#BEFORE} if this one happens before it} */
    public ClockOrder compare(VectorClock other) {
        boolean less = false;
        boolean greater = false;
        if (names == other.names) {
            for (int i = 0; i < counts.length; i++) {
                less |= counts[i] < other.counts[i];
                greater |= counts[i] > other.counts[i];
            }
            return ClockOrder.of(less, greater);
        }
        int i = 0;
        int j = 0;
        while (i < names.length || j < other.names.length) {
            int order = order(other, i, j);
            long thisCount = order <= 0 ? counts[i++] : 0;
            long otherCount = order >= 0 ? other.counts[j++] : 0;
            less |= thisCount < otherCount;
            greater |= thisCount > otherCount;
        }
        return ClockOrder.of(less, greater);
    }

    /** Compares name {@code i} of this clock with name {@code j} of the other clock. A missing name sorts last. */
    private int order(VectorClock other, int i, int j) {
        if (i == names.length) {
            return 1;
        }
        return j == other.names.length ? -1 : names[i].compareTo(other.names[j]);
    }

    /**
     * {@return the sum of all counts} Among clocks with the same members, a clock that happens before another has the
     * smaller sum.
     */
    public long sum() {
        long sum = 0;
        for (long count : counts) {
            sum += count;
        }
        return sum;
    }

    /** {@return the counts greater than 0, sorted by member name} */
    @JsonValue
    public SortedMap<String, Long> entries() {
        SortedMap<String, Long> entries = new TreeMap<>();
        for (int i = 0; i < names.length; i++) {
            if (counts[i] > 0) {
                entries.put(names[i], counts[i]);
            }
        }
        return Collections.unmodifiableSortedMap(entries);
    }

    /**
     * Returns the format that {@link #parse} reads, such as {@code a:3,b:1}. Separators in names are percent-encoded.
     */
    @Override
    public String toString() {
        return TextClockCodec.write(entries());
    }

    /**
     * {@return the clock represented by the given text}
     *
     * @throws IllegalArgumentException if the text is not in the format of {@link #toString}
     */
    public static VectorClock parse(String text) {
        return of(TextClockCodec.read(text));
    }

    /** {@return a compact encoding of this clock, which {@link #fromBytes} reads} */
    public byte[] toBytes() {
        return BinaryClockCodec.write(entries());
    }

    /**
     * {@return the clock encoded in the given bytes}
     *
     * @throws IllegalArgumentException if the bytes are not in the format of {@link #toBytes}
     */
    public static VectorClock fromBytes(byte[] bytes) {
        return of(BinaryClockCodec.read(bytes));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VectorClock clock && compare(clock) == ClockOrder.EQUAL;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int i = 0; i < names.length; i++) {
            if (counts[i] > 0) {
                hash += names[i].hashCode() ^ Long.hashCode(counts[i]);
            }
        }
        return hash;
    }

    private static long requireCount(String member, long count) {
        if (count < 0) {
            throw new IllegalArgumentException(
                    "The event count of \"" + member + "\" must not be negative, but was " + count + ".");
        }
        return count;
    }

    private static String requireName(String name) {
        Objects.requireNonNull(name, "name");
        if (name.isEmpty() || name.length() > LONGEST_NAME) {
            throw new IllegalArgumentException("The name of a member must have 1 to " + LONGEST_NAME
                    + " characters, but had " + name.length() + ".");
        }
        int character;
        for (int i = 0; i < name.length(); i += Character.charCount(character)) {
            character = name.codePointAt(i);
            if (Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE) {
                throw new IllegalArgumentException(
                        "The name of a member must not contain control characters or unpaired"
                                + " surrogates, but had one at index " + i + ".");
            }
        }
        return name;
    }
}
