package org.quorate.totem;

import java.util.Arrays;
import org.quorate.totem.wire.MembJoin;

/** A set of node ids in insertion order (spec 20 §3). It holds at most 384 ids and refuses any more. */
final class NodeSet {
    private int[] ids = new int[8];
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    int get(int index) {
        return ids[index];
    }

    boolean contains(int id) {
        return indexOf(id) >= 0;
    }

    int indexOf(int id) {
        for (int i = 0; i < size; i++) {
            if (ids[i] == id) {
                return i;
            }
        }
        return -1;
    }

    /** Adds an id unless it is present. Returns false if the set is full. */
    boolean add(int id) {
        if (contains(id)) {
            return true;
        }
        if (size == MembJoin.MAX_PROCESSORS) {
            return false;
        }
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, 2 * size);
        }
        ids[size++] = id;
        return true;
    }

    void addAll(int[] others) {
        for (int id : others) {
            add(id);
        }
    }

    void clear() {
        size = 0;
    }

    void set(NodeSet other) {
        ids = other.toArray();
        size = ids.length;
        if (size == 0) {
            ids = new int[8];
        }
    }

    void set(int[] others) {
        clear();
        addAll(others);
    }

    void setOnly(int id) {
        size = 1;
        ids[0] = id;
    }

    /**
     * Returns whether the list has the same length as this set and only ids from it. The list may contain duplicates.
     */
    boolean equalsSet(int[] list) {
        return list.length == size && containsAll(list);
    }

    /** Returns whether the list has only ids from this set. A longer list never counts as a subset (spec 20 §4.7). */
    boolean isSuperset(int[] list) {
        return list.length <= size && containsAll(list);
    }

    private boolean containsAll(int[] list) {
        for (int id : list) {
            if (!contains(id)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the ids that are not in the other set, in this set's order. */
    int[] minus(NodeSet other) {
        int[] rest = new int[size];
        int count = 0;
        for (int i = 0; i < size; i++) {
            if (!other.contains(ids[i])) {
                rest[count++] = ids[i];
            }
        }
        return Arrays.copyOf(rest, count);
    }

    int[] toArray() {
        return Arrays.copyOf(ids, size);
    }

    /** Returns whether the union with this list would fit. */
    boolean hasRoomFor(int[] list) {
        int missing = 0;
        for (int id : list) {
            if (!contains(id)) {
                missing++;
            }
        }
        return size + missing <= MembJoin.MAX_PROCESSORS;
    }

    @Override
    public String toString() {
        return NodeIds.join(toArray(), ",");
    }
}
