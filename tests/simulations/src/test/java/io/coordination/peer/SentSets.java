package io.coordination.peer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Interns the sets of envelopes that one instance has sent, so that each set is identified by an integer id. */
final class SentSets {

    static final int EMPTY = 0;

    @SuppressWarnings("ArrayRecordComponent") // arrays save memory, and there are many instances
    private record Bits(long[] words) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Bits bits && Arrays.equals(words, bits.words);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(words);
        }
    }

    private final Map<Bits, Integer> idsByBits = new HashMap<>();
    private final List<long[]> sets = new ArrayList<>();
    private final Map<Integer, Integer> bitByEnvelope = new HashMap<>();
    private final List<Integer> envelopes = new ArrayList<>();
    private final LongMap unions = new LongMap();
    private final LongMap inclusions = new LongMap();

    SentSets() {
        number(new long[0]);
    }

    /**
     * Returns the id of the set with the given envelopes added.
     *
     * @param step the unique id of the step that adds them
     */
    int with(int set, int step, int[] otherValues) {
        if (otherValues.length == 0) {
            return set;
        }
        long key = (long) set << 32 | step;
        int union = unions.get(key);
        if (union == LongMap.NONE) {
            union = number(with(sets.get(set), Arrays.stream(otherValues)));
            unions.put(key, union);
        }
        return union;
    }

    boolean contains(int set, int envelope) {
        Integer bit = bitByEnvelope.get(envelope);
        long[] words = sets.get(set);
        return bit != null && bit / 64 < words.length && (words[bit / 64] >> bit % 64 & 1) != 0;
    }

    boolean includes(int set, int other) {
        return set == other
                || other == EMPTY
                || inclusions.computeIfAbsent(set, other, () -> isSubset(sets.get(other), sets.get(set)));
    }

    /** Returns the envelopes in the union of the given sets, sorted. */
    int[] unionOf(IntStream setIds) {
        long[] union = new long[bitByEnvelope.size() / 64 + 1];
        setIds.distinct().forEach(set -> {
            long[] words = sets.get(set);
            for (int i = 0; i < words.length; i++) {
                union[i] |= words[i];
            }
        });
        return IntStream.range(0, envelopes.size())
                .filter(bit -> (union[bit / 64] >> bit % 64 & 1) != 0)
                .map(envelopes::get)
                .sorted()
                .toArray();
    }

    private static boolean isSubset(long[] subset, long[] otherValues) {
        for (int i = 0; i < subset.length; i++) {
            if ((subset[i] & ~(i < otherValues.length ? otherValues[i] : 0)) != 0) {
                return false;
            }
        }
        return true;
    }

    private long[] with(long[] words, IntStream otherValues) {
        int[] bits = otherValues.map(this::bit).toArray();
        int highest = Arrays.stream(bits).max().orElse(0);
        long[] union = Arrays.copyOf(words, Math.max(words.length, highest / 64 + 1));
        for (int bit : bits) {
            union[bit / 64] |= 1L << bit % 64;
        }
        return union;
    }

    private int number(long[] words) {
        Integer number = idsByBits.putIfAbsent(new Bits(words), sets.size());
        if (number == null) {
            sets.add(words);
            return sets.size() - 1;
        }
        return number;
    }

    private int bit(int envelope) {
        Integer bit = bitByEnvelope.putIfAbsent(envelope, envelopes.size());
        if (bit == null) {
            envelopes.add(envelope);
            return envelopes.size() - 1;
        }
        return bit;
    }
}
