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

    /** A record's generated methods go through method handles, which are slow with the quick compiler that pmxcfs uses. */
    @Override
    public boolean equals(Object other) {
        return other instanceof CpgProcessId that && nodeId == that.nodeId && pid == that.pid;
    }

    @Override
    public int hashCode() {
        return 31 * nodeId + pid;
    }

    /** Returns the form used in log lines, for example {@code 1/3504}. */
    @Override
    public String toString() {
        return Integer.toUnsignedString(nodeId) + "/" + Integer.toUnsignedString(pid);
    }
}
