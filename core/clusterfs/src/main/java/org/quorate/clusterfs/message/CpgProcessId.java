package org.quorate.clusterfs.message;

/**
 * Identifies a member of a group. Members are ordered by node ID, then by pid, as unsigned numbers.
 *
 * @param nodeId unsigned
 * @param pid the pid as corosync reports it
 */
public record CpgProcessId(int nodeId, int pid) implements Comparable<CpgProcessId> {
    @Override
    public int compareTo(CpgProcessId other) {
        int byNode = Integer.compareUnsigned(nodeId, other.nodeId);
        return byNode != 0 ? byNode : Integer.compareUnsigned(pid, other.pid);
    }

    /** Returns the form used in log lines, for example {@code 1/3504}. */
    @Override
    public String toString() {
        return Integer.toUnsignedString(nodeId) + "/" + Integer.toUnsignedString(pid);
    }
}
