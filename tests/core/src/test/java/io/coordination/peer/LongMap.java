package io.coordination.peer;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A map from long keys to non-negative int values, backed by two arrays. */
final class LongMap {

    static final int NONE = -1;

    private long[] keys = new long[1 << 10];
    private int[] values = new int[1 << 10];
    private int size;

    LongMap() {
        Arrays.fill(values, NONE);
    }

    int get(long key) {
        return values[slot(key)];
    }

    void put(long key, int value) {
        int slot = slot(key);
        if (values[slot] == NONE && ++size > keys.length / 2) {
            grow();
            slot = slot(key);
        }
        keys[slot] = key;
        values[slot] = value;
    }

    /** Returns the cached result for a pair, and computes it only on the first call. */
    boolean computeIfAbsent(int first, int second, BooleanSupplier supplier) {
        long key = (long) first << 32 | second;
        int known = get(key);
        if (known == NONE) {
            known = supplier.getAsBoolean() ? 1 : 0;
            put(key, known);
        }
        return known == 1;
    }

    /** Returns the keys in no particular order. */
    LongStream keys() {
        return IntStream.range(0, keys.length)
                .filter(slot -> values[slot] != NONE)
                .mapToLong(slot -> keys[slot]);
    }

    private int slot(long key) {
        int mask = keys.length - 1;
        long mixed = (key ^ key >>> 32) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
        int slot = (int) (mixed >>> 32) & mask;
        while (values[slot] != NONE && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldValues = values;
        keys = new long[2 * oldKeys.length];
        values = new int[2 * oldKeys.length];
        Arrays.fill(values, NONE);
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != NONE) {
                int slot = slot(oldKeys[i]);
                keys[slot] = oldKeys[i];
                values[slot] = oldValues[i];
            }
        }
    }
}
