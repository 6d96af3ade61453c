package org.quorate.simulation.terms;

import java.util.Arrays;

/** A set of rows of numbers, in the order of their insertion. Millions of them fit into a small heap. */
final class StateTable {
    private final int width;

    /** Each row is followed by the index of the row from which it was reached. */
    private int[] rows;

    /** An open hash table of the rows' indexes, each plus one. */
    private int[] slots = new int[1 << 10];

    private int size;

    StateTable(int width) {
        this.width = width;
        this.rows = new int[slots.length * (width + 1)];
    }

    int size() {
        return size;
    }

    int[] row(int index) {
        return Arrays.copyOfRange(rows, index * (width + 1), index * (width + 1) + width);
    }

    int parent(int index) {
        return rows[index * (width + 1) + width];
    }

    /** Adds a row unless it is there already. */
    void add(int[] row, int parent) {
        int slot = slotOf(row);
        if (slots[slot] != 0) {
            return;
        }
        if (rows.length == size * (width + 1)) {
            rows = Arrays.copyOf(rows, (size + size / 2) * (width + 1));
        }
        System.arraycopy(row, 0, rows, size * (width + 1), width);
        rows[size * (width + 1) + width] = parent;
        slots[slot] = ++size;
        if (2 * size > slots.length) {
            slots = new int[2 * slots.length];
            for (int index = 0; index < size; index++) {
                slots[slotOf(row(index))] = index + 1;
            }
        }
    }

    private int slotOf(int[] row) {
        long hash = 0;
        for (int value : row) {
            hash = (hash + value) * 0x9E3779B97F4A7C15L;
        }
        int slot = (int) (hash >>> 32) & (slots.length - 1);
        while (slots[slot] != 0) {
            int at = (slots[slot] - 1) * (width + 1);
            if (Arrays.equals(rows, at, at + width, row, 0, width)) {
                break;
            }
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
