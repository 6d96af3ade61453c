package org.quorate.services.cpg;

/** A process's membership in a group. One process may be in several groups. */
public record CpgProcess(int nodeId, int pid, GroupName group) {
    CpgMember asMember(int reason) {
        return new CpgMember(nodeId, pid, reason);
    }

    /** Compares by node id and then by pid, both unsigned. */
    static int compare(CpgProcess a, CpgProcess b) {
        int byNode = Integer.compareUnsigned(a.nodeId, b.nodeId);
        return byNode != 0 ? byNode : Integer.compareUnsigned(a.pid, b.pid);
    }
}
