package org.quorate.services.framework;

import org.jspecify.annotations.Nullable;

/** The service engines with their numbers, names and the size of their function tables (spec 30 §1.1, §1.8). */
public enum ServiceId {
    CMAP(0, 1, 1, 10, 0, "cmap", "corosync configuration map access"),
    CFG(1, 1, 5, 12, bits(1, 2, 3, 4, 7, 10, 11), "cfg", "corosync configuration service"),
    CPG(2, 1, 7, 13, bits(0, 1, 2, 9, 10, 11, 12), "cpg", "corosync cluster closed process group service v1.01"),
    QUORUM(3, 1, 0, 5, 0, "quorum", "corosync cluster quorum service v0.1"),
    PLOAD(4, 1, 2, 0, 0, "pload", "corosync profile loading service"),
    VOTEQUORUM(5, 2, 4, 12, 0, "votequorum", "corosync vote quorum service v1.0"),
    MON(6, 1, 0, 0, 0, "mon", "corosync resource monitoring service"),
    WD(7, 1, 0, 0, 0, "wd", "corosync watchdog service");

    private static final ServiceId[] BY_NUMBER = values();

    private final int number;
    private final int priority;
    private final int messageFunctions;
    private final int clientFunctions;
    private final int flowControlled;
    private final String shortName;
    private final String longName;

    ServiceId(
            int number,
            int priority,
            int messageFunctions,
            int clientFunctions,
            int flowControlled,
            String shortName,
            String longName) {
        this.number = number;
        this.priority = priority;
        this.messageFunctions = messageFunctions;
        this.clientFunctions = clientFunctions;
        this.flowControlled = flowControlled;
        this.shortName = shortName;
        this.longName = longName;
    }

    private static int bits(int... functions) {
        int bits = 0;
        for (int function : functions) {
            bits |= 1 << function;
        }
        return bits;
    }

    /** Returns the service with this number, or {@code null} if there is none. */
    public static @Nullable ServiceId ofNumber(int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }

    public int number() {
        return number;
    }

    /** Returns the priority. Services with a higher priority are unloaded first. */
    public int priority() {
        return priority;
    }

    /** Returns the number of message types that the service exchanges between nodes. */
    public int messageFunctions() {
        return messageFunctions;
    }

    /** Returns the number of client request types, which is 0 for a service without clients. */
    public int clientFunctions() {
        return clientFunctions;
    }

    /**
     * Returns whether the client request has to wait for room in the ring's queue and for the end of a synchronisation.
     * corosync also delays link status queries and the finalization of a cpg client, although they need neither.
     */
    public boolean needsFlowControl(int clientFunction) {
        return hasBit(flowControlled, clientFunction);
    }

    /**
     * Returns whether a client could fill the queue of control messages by repeating the request. In cmap, these are
     * set, delete and adjust. In votequorum, they set the expected votes, the votes, and the device's name. The quorum
     * device limits polls and master_wins itself, because a withdrawal must always get through.
     */
    public boolean canSendWithoutFlowControl(int clientFunction) {
        return switch (this) {
            case CMAP -> hasBit(bits(0, 1, 3), clientFunction);
            case VOTEQUORUM -> hasBit(bits(1, 2, 7), clientFunction);
            default -> false;
        };
    }

    private static boolean hasBit(int bits, int function) {
        return function >= 0 && function < Integer.SIZE && (bits >>> function & 1) != 0;
    }

    /** Returns the name that is used for the socket and in statistics keys. */
    public String shortName() {
        return shortName;
    }

    /** Returns the name that is used in log lines about loading and synchronisation. */
    public String longName() {
        return longName;
    }

    /** Returns the name under which the service is configured and stored in cmap. */
    public String loaderName() {
        return "corosync_" + shortName;
    }
}
