package io.coordination.peer;

import java.util.ArrayList;
import java.util.List;

/** Compact storage for rows of integers with a fixed width. */
final class IntTable {

    private static final int ROWS_PER_CHUNK = 1 << 16;

    private final int width;
    private final List<int[]> chunks = new ArrayList<>();
    private int size;

    IntTable(int width) {
        this.width = width;
    }

    int add(int... values) {
        if (size % ROWS_PER_CHUNK == 0) {
            chunks.add(new int[ROWS_PER_CHUNK * width]);
        }
        System.arraycopy(values, 0, chunks.get(size / ROWS_PER_CHUNK), size % ROWS_PER_CHUNK * width, width);
        return size++;
    }

    int get(int row, int column) {
        return chunks.get(row / ROWS_PER_CHUNK)[row % ROWS_PER_CHUNK * width + column];
    }

    void set(int row, int column, int value) {
        chunks.get(row / ROWS_PER_CHUNK)[row % ROWS_PER_CHUNK * width + column] = value;
    }

    /** Copies as many of the row's values as fit into the target. */
    void copy(int row, int[] target) {
        System.arraycopy(chunks.get(row / ROWS_PER_CHUNK), row % ROWS_PER_CHUNK * width, target, 0, target.length);
    }

    int size() {
        return size;
    }
}
