package org.quorate.client.connection;

/** The IPC services of a node, identified by their socket names (spec 40 §1). */
public enum CorosyncService {
    CMAP("cmap"),
    CFG("cfg"),
    CPG("cpg"),
    QUORUM("quorum"),
    VOTEQUORUM("votequorum");

    private final String socket;

    CorosyncService(String socket) {
        this.socket = socket;
    }

    /** Returns the socket name. */
    public String socket() {
        return socket;
    }

    @Override
    public String toString() {
        return socket;
    }
}
