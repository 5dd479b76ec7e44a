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
        intern(new long[0]);
    }

    /**
     * Returns the id of the set with the given envelopes added.
     *
     * @param stepId the unique id of the step that adds them
     */
    int with(int set, int stepId, int[] addedEnvelopes) {
        if (addedEnvelopes.length == 0) {
            return set;
        }
        long key = (long) set << 32 | stepId;
        int union = unions.get(key);
        if (union == LongMap.NONE) {
            union = intern(with(sets.get(set), Arrays.stream(addedEnvelopes)));
            unions.put(key, union);
        }
        return union;
    }

    boolean contains(int set, int envelope) {
        Integer bit = bitByEnvelope.get(envelope);
        long[] words = sets.get(set);
        return bit != null && bit / 64 < words.length && (words[bit / 64] >> bit % 64 & 1) != 0;
    }

    boolean includes(int set, int subset) {
        return set == subset
                || subset == EMPTY
                || inclusions.computeIfAbsent(set, subset, () -> isSubset(sets.get(subset), sets.get(set)));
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

    private static boolean isSubset(long[] subset, long[] superset) {
        for (int i = 0; i < subset.length; i++) {
            if ((subset[i] & ~(i < superset.length ? superset[i] : 0)) != 0) {
                return false;
            }
        }
        return true;
    }

    private long[] with(long[] words, IntStream addedEnvelopes) {
        int[] bits = addedEnvelopes.map(this::bitIndexOf).toArray();
        int highest = Arrays.stream(bits).max().orElse(0);
        long[] union = Arrays.copyOf(words, Math.max(words.length, highest / 64 + 1));
        for (int bit : bits) {
            union[bit / 64] |= 1L << bit % 64;
        }
        return union;
    }

    private int intern(long[] words) {
        Integer existingId = idsByBits.putIfAbsent(new Bits(words), sets.size());
        if (existingId == null) {
            sets.add(words);
            return sets.size() - 1;
        }
        return existingId;
    }

    private int bitIndexOf(int envelope) {
        Integer bit = bitByEnvelope.putIfAbsent(envelope, envelopes.size());
        if (bit == null) {
            envelopes.add(envelope);
            return envelopes.size() - 1;
        }
        return bit;
    }
}
