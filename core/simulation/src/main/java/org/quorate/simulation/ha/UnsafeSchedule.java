package org.quorate.simulation.ha;

/**
 * The kinds of schedule in which Proxmox's policy can run a service twice. Only in these may Quorate do more harm or recover later. A
 * schedule is also of such a kind if no node can tell it from one with a double run, as when the missing peer is dead and not cut off.
 */
public enum UnsafeSchedule {
    /** A machine is suspended, and its watchdog with it, for about as long as the others wait for it. */
    SUSPENDED_NODE,
    /** The files of the managers are replaced by older ones. */
    RESTORED_BACKUP,
    /** Nodes that have just booted have quorum while another one is missing, so nobody remembers whether their files are the newest. */
    COLD_START,

    /** With {@code two_node}, a node has quorum without its peer. */
    TWO_NODE,
    /** A minority has quorum, because the expected votes were lowered. */
    LOWERED_VOTES,
    /** The ring has quorum, but only a minority runs a file system, whose files may be old. */
    MINORITY_OF_FILE_SYSTEMS,
    /** The QDevice gives quorum to nodes that have been without it, and whose files may be old. */
    MOVED_DEVICE_VOTE,
    /** A node is lost while it may run a service for which it has no watchdog open. */
    UNGUARDED_NODE,
    /** A wall clock steps forward, and ends the wait for a lost node early. */
    CLOCK_STEP;

    /** Returns whether safety may also cost an interruption or a reset, and not only time. */
    boolean excusesHarm() {
        return this != CLOCK_STEP && this != RESTORED_BACKUP && this != COLD_START;
    }
}
