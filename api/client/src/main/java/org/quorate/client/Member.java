package org.quorate.client;

/**
 * A process in a group.
 *
 * @param nodeId the ID of the process's node, unsigned
 * @param pid the number with which the process joined, usually its process ID
 */
public record Member(int nodeId, int pid) {
    @Override
    public String toString() {
        return Integer.toUnsignedString(nodeId) + ':' + Integer.toUnsignedString(pid);
    }
}
