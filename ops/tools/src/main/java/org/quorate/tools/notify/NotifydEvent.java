package org.quorate.tools.notify;

/** A cluster event that corosync-notifyd reports. IDs are unsigned, and states are the words that are sent. */
public sealed interface NotifydEvent {
    /** Returns the log line. */
    String text();

    /**
     * A node joined or left.
     *
     * @param state {@code joined} or {@code left}
     */
    record MemberChange(String name, int nodeId, String address, String state) implements NotifydEvent {
        @Override
        public String text() {
            return who(name, nodeId) + "ip:" + address + ' ' + state;
        }
    }

    record QuorumChange(String host, int nodeId, boolean quorate) implements NotifydEvent {
        String state() {
            return quorate ? "quorate" : "not quorate";
        }

        @Override
        public String text() {
            return who(host, nodeId) + (quorate ? "is now quorate" : "has lost quorum");
        }
    }

    record ClientChange(String host, int nodeId, String client, boolean connected) implements NotifydEvent {
        String state() {
            return connected ? "connected" : "disconnected";
        }

        @Override
        public String text() {
            return who(host, nodeId) + client + " is now " + state() + (connected ? " to" : " from") + " corosync";
        }
    }

    record LinkChange(String host, int nodeId, int peerId, int link, boolean connected) implements NotifydEvent {
        String state() {
            return connected ? "operational" : "disconnected";
        }

        @Override
        public String text() {
            return who(host, nodeId) + "link " + link + " to node " + Integer.toUnsignedString(peerId) + " is now "
                    + state();
        }
    }

    private static String who(String name, int nodeId) {
        return name + '[' + Integer.toUnsignedString(nodeId) + "] ";
    }
}
