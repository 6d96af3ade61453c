package org.quorate.services.cpg;

import static org.quorate.base.BrokenInvariantException.require;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.base.wire.Endian;

/**
 * Holds all known group members, sorted by node id and pid. Entries that compare equal stay in order of arrival (spec
 * 30 §3.2).
 */
final class CpgProcessTable {
    /**
     * The capacity, which is far beyond any real use. All nodes refuse the same process, because they insert in the
     * same order.
     */
    static final int MAX_PROCESSES = 65_536;

    private final List<CpgProcess> processes = new ArrayList<>();

    /** Adds a process. Returns {@code false} if it is already known or the table is full. */
    boolean add(CpgProcess process) {
        int position = firstAfter(process);
        if (processes.size() >= MAX_PROCESSES || contains(process)) {
            return false;
        }
        processes.add(position, process);
        return true;
    }

    boolean contains(CpgProcess process) {
        for (int i = firstAfter(process) - 1; i >= 0; i--) {
            CpgProcess candidate = processes.get(i);
            if (CpgProcess.compare(candidate, process) != 0) {
                return false;
            }
            if (candidate.equals(process)) {
                return true;
            }
        }
        return false;
    }

    void remove(CpgProcess process) {
        processes.removeIf(process::equals);
    }

    /** Removes the processes that match the condition, and returns them in order. */
    List<CpgProcess> removeIf(Predicate<CpgProcess> condition) {
        List<CpgProcess> removed = processes.stream().filter(condition).toList();
        processes.removeIf(condition);
        return removed;
    }

    /** Returns whether any process of the node is in the group whose name is at the offset. It allocates nothing. */
    boolean hasSender(int nodeId, Endian order, byte[] buffer, int nameOffset) {
        for (int i = firstOfNode(nodeId); i < processes.size(); i++) {
            CpgProcess process = processes.get(i);
            if (process.nodeId() != nodeId) {
                return false;
            }
            if (process.group().isAt(order, buffer, nameOffset)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the sorted internal list, which the caller must not keep. */
    List<CpgProcess> all() {
        return processes;
    }

    /** Returns the index of the first process that sorts after the given one. */
    private int firstAfter(CpgProcess process) {
        int low = 0;
        int high = processes.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (CpgProcess.compare(processes.get(middle), process) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int firstOfNode(int nodeId) {
        int low = 0;
        int high = processes.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Integer.compareUnsigned(processes.get(middle).nodeId(), nodeId) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void audit() {
        for (int i = 1; i < processes.size(); i++) {
            require(
                    CpgProcess.compare(processes.get(i - 1), processes.get(i)) <= 0,
                    "processes are in order",
                    processes);
            // In a sorted list, the entries of one process are adjacent.
            for (int j = i - 1; j >= 0 && CpgProcess.compare(processes.get(j), processes.get(i)) == 0; j--) {
                require(!processes.get(j).equals(processes.get(i)), "no process is in a group twice", processes);
            }
        }
    }
}
