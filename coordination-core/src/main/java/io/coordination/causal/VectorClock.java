package io.coordination.causal;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The number of events of each member that a process knows about. A member without an entry counts as 0.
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
     * {@return a clock with a count of 0 for the given members} Clocks derived from it share the names of these
     * members.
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
        int at = Arrays.binarySearch(names, member);
        return at < 0 ? 0 : counts[at];
    }

    /** {@return a copy of this clock with the count of a member incremented} */
    public VectorClock next(String member) {
        return with(member, get(member) + 1);
    }

    /** {@return a copy of this clock with the given non-negative count for a member} */
    public VectorClock with(String member, long count) {
        requireCount(member, count);
        int at = Arrays.binarySearch(names, member);
        if (at >= 0) {
            long[] changed = counts.clone();
            changed[at] = count;
            return new VectorClock(names, changed);
        }
        requireName(member);
        int to = -at - 1;
        String[] moreNames = new String[names.length + 1];
        long[] moreCounts = new long[names.length + 1];
        System.arraycopy(names, 0, moreNames, 0, to);
        System.arraycopy(counts, 0, moreCounts, 0, to);
        moreNames[to] = member;
        moreCounts[to] = count;
        System.arraycopy(names, to, moreNames, to + 1, names.length - to);
        System.arraycopy(counts, to, moreCounts, to + 1, names.length - to);
        return new VectorClock(moreNames, moreCounts);
    }

    /** Like {@link #with}, but may modify this clock. Use only on a new clock that has not been shared yet. */
    VectorClock overwrite(String member, long count) {
        int at = Arrays.binarySearch(names, member);
        if (at < 0) {
            return with(member, count);
        }
        counts[at] = count;
        return this;
    }

    /**
     * {@return a copy of this clock without a member that has left permanently} The result cannot be compared with
     * clocks that still count that member.
     */
    public VectorClock without(String member) {
        int at = Arrays.binarySearch(names, member);
        if (at < 0) {
            return this;
        }
        String[] fewerNames = new String[names.length - 1];
        long[] fewerCounts = new long[names.length - 1];
        System.arraycopy(names, 0, fewerNames, 0, at);
        System.arraycopy(counts, 0, fewerCounts, 0, at);
        System.arraycopy(names, at + 1, fewerNames, at, fewerNames.length - at);
        System.arraycopy(counts, at + 1, fewerCounts, at, fewerNames.length - at);
        return new VectorClock(fewerNames, fewerCounts);
    }

    /** {@return a clock with the higher count of each member} */
    public VectorClock merge(VectorClock other) {
        if (names == other.names) {
            return mergeOfSameMembers(other);
        }
        if (other.counts.length == 0) {
            return this;
        }
        if (counts.length == 0) {
            return other;
        }
        if (Arrays.equals(names, other.names)) {
            return mergeOfSameMembers(other);
        }
        return mergeOfOtherMembers(other);
    }

    private VectorClock mergeOfSameMembers(VectorClock other) {
        long[] merged = new long[counts.length];
        for (int i = 0; i < merged.length; i++) {
            merged[i] = Math.max(counts[i], other.counts[i]);
        }
        return new VectorClock(names, merged);
    }

    private VectorClock mergeOfOtherMembers(VectorClock other) {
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
        boolean more = false;
        if (names == other.names) {
            for (int i = 0; i < counts.length; i++) {
                less |= counts[i] < other.counts[i];
                more |= counts[i] > other.counts[i];
            }
            return ClockOrder.of(less, more);
        }
        int i = 0;
        int j = 0;
        while (i < names.length || j < other.names.length) {
            int order = order(other, i, j);
            long mine = order <= 0 ? counts[i++] : 0;
            long others = order >= 0 ? other.counts[j++] : 0;
            less |= mine < others;
            more |= mine > others;
        }
        return ClockOrder.of(less, more);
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
        return ClockText.write(entries());
    }

    /**
     * {@return the clock represented by the given text}
     *
     * @throws IllegalArgumentException if the text is not in the format of {@link #toString}
     */
    public static VectorClock parse(String text) {
        return of(ClockText.read(text));
    }

    /** {@return a compact encoding of this clock, which {@link #fromBytes} reads} */
    public byte[] toBytes() {
        return ClockBytes.write(entries());
    }

    /**
     * {@return the clock encoded in the given bytes}
     *
     * @throws IllegalArgumentException if the bytes are not in the format of {@link #toBytes}
     */
    public static VectorClock fromBytes(byte[] bytes) {
        return of(ClockBytes.read(bytes));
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
            throw new IllegalArgumentException(
                    "The name of a member must have 1 to " + LONGEST_NAME + " characters, but had " + name.length() + ".");
        }
        int character;
        for (int i = 0; i < name.length(); i += Character.charCount(character)) {
            character = name.codePointAt(i);
            if (Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE) {
                throw new IllegalArgumentException(
                        "The name of a member must not contain control characters or unpaired" + " surrogates, but had one at index " + i + ".");
            }
        }
        return name;
    }
}
