package org.quorate.base.log;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies what a log line reports, independent of its wording. Programs select and interpret lines by this code,
 * never by their text. Each constant names the values of {@link EventData} that its lines carry.
 */
public enum EventCode {
    /** The line is meant only for people, so a program needs to know nothing but its level. */
    MESSAGE("message"),

    /** The daemon has started. */
    STARTED("started"),
    /** The daemon exits cleanly. */
    STOPPED("stopped"),
    /** The daemon exits with an error status. Its text or earlier lines give the reason. */
    FAILED("failed"),
    /** The {@code node} has ordered this node to exit. */
    KILLED("killed"),
    /** The {@code node} has requested a reload of corosync.conf. */
    RELOAD_REQUESTED("reload-requested"),
    /** The daemon was not scheduled for {@code amount} ms. */
    STALLED("stalled"),
    /** Totem has discarded membership messages after a pause of {@code amount} ms. */
    PAUSED("paused"),
    /** An access to the file in {@code subject} has been waiting for its disk for {@code amount} ms. */
    DISK_STALLED("disk-stalled"),
    /** The disk of the file in {@code subject} responds again. The longest access took {@code amount} ms. */
    DISK_RECOVERED("disk-recovered"),
    /** The daemon runs without a scheduling priority or without locked memory. */
    PRIVILEGE_MISSING("privilege-missing"),
    /** The watchdog service reports its configuration or a change of its resources. */
    WATCHDOG_STATE("watchdog-state"),
    /** A service was loaded. */
    SERVICE_LOADED("service-loaded"),
    /** A service was unloaded. */
    SERVICE_UNLOADED("service-unloaded"),

    /** A new ring is in operation. The {@code subject} is its id, and {@code joined} and {@code left} are the changes. */
    RING_FORMED("ring-formed"),
    /** Nodes have left the ring that was just reported without sending a leave message. */
    LEAVE_MISSED("leave-missed"),
    /** The token timeout has expired, so a new ring will be formed. */
    TOKEN_TIMED_OUT("token-timed-out"),
    /** The daemon of the {@code node} has crashed, so a new ring will be formed. */
    NODE_CRASHED("node-crashed"),
    /** The {@code node} is evicted before the token timeout, because it is unresponsive. */
    NODE_EVICTED("node-evicted"),
    /** The token has not arrived for {@code amount} ms. */
    TOKEN_LATE("token-late"),
    /** A rotation of the token took {@code amount} ms on average during the last ten minutes. */
    TOKEN_TIMES("token-times"),
    /** The token carries retransmit requests. */
    RETRANSMIT_LIST("retransmit-list"),
    /** The quorum service lists members, or the nodes that joined or left. */
    MEMBER_LIST("member-list"),
    /** The services have synchronized in the new ring. */
    SYNC_COMPLETED("sync-completed"),

    /** This node has gained quorum. */
    QUORATE("quorate"),
    /** This node has lost quorum. */
    NOT_QUORATE("not-quorate"),
    /** {@code wait_for_all} withholds quorum while only {@code amount} votes are present. The {@code subject} is the expected votes. */
    WAITING_FOR_ALL("waiting-for-all"),

    /** The {@code link} to the {@code node} has come up. */
    LINK_UP("link-up"),
    /** The {@code link} to the {@code node} has gone down. */
    LINK_DOWN("link-down"),
    /** No link to the {@code node} is up. */
    NO_ACTIVE_LINKS("no-active-links"),
    /** The data MTU of the {@code link} to the {@code node} is now {@code amount} bytes. */
    MTU_CHANGED("mtu-changed"),
    /** The {@code node} does not acknowledge packets of {@code amount} bytes on the {@code link}. */
    MTU_UNACKNOWLEDGED("mtu-unacknowledged"),
    /** A packet from the address in {@code subject} could not be decrypted. */
    PACKET_UNDECRYPTABLE("packet-undecryptable"),
    /** A packet from the address in {@code subject} was rejected by the access list. */
    PACKET_REJECTED("packet-rejected"),
    /** {@code amount} packets were dropped. The {@code subject} identifies the source address and the reason. */
    PACKETS_DROPPED("packets-dropped"),
    /** The machine at the address in {@code subject} has refused {@code amount} packets with an ICMP error. */
    PORT_REFUSED("port-refused"),

    /** A reload was accepted. The text lists what it changed. */
    RELOAD_APPLIED("reload-applied"),
    /** A reload was refused. The text is the reason. */
    RELOAD_REFUSED("reload-refused"),
    /** The expected votes changed from {@code subject} to {@code amount}, at the request of the {@code node} if there is one. */
    EXPECTED_VOTES_SET("expected-votes-set"),
    /** The text names the user and the program that asked for the preceding {@link #EXPECTED_VOTES_SET}. */
    EXPECTED_VOTES_CLIENT("expected-votes-client"),

    /** The daemon has evicted the local pmxcfs, which ignored a probe of the {@code node} for {@code amount} ms. */
    PMXCFS_EVICTED("pmxcfs-evicted"),
    /** The cluster file system has left its groups, because it was blocked for {@code amount} ms. */
    PMXCFS_BLOCKED("pmxcfs-blocked"),
    /** The cluster file system runs in local mode although the node belongs to a cluster. */
    LOCAL_MODE("local-mode"),
    /** The cluster file system has become read-only, because it has no quorum. */
    READ_ONLY("read-only"),
    /** The cluster file system has quorum. */
    WRITABLE("writable"),
    /** The cluster file system refuses changes, because it cannot store them. The text is the reason. */
    STORE_FAILED("store-failed"),
    /** The cluster file system can store changes again. */
    STORE_RECOVERED("store-recovered"),
    /** The cluster file system has taken {@code amount} files and directories from the {@code node}. */
    SYNCHRONIZED("synchronized"),
    /** The cluster's files replace changes that only this node had. They are saved in the file in {@code subject}. */
    CHANGES_LOST("changes-lost"),
    /** The files of the {@code node} have diverged from this node's. The file in {@code subject}, if any, has what was refused here. */
    DIVERGED("diverged"),
    /** The cluster file system has written the corosync.conf whose config_version is {@code amount}. */
    CONF_INSTALLED("conf-installed"),
    /** The cluster file system has not installed a corosync.conf, or has rolled it back. The text says which and why. */
    CONF_REFUSED("conf-refused"),

    /** The QDevice has connected to the qnetd in {@code subject}. */
    QNETD_CONNECTED("qnetd-connected"),
    /** The QDevice has lost its connection to the qnetd in {@code subject}. The text is the reason. */
    QNETD_LOST("qnetd-lost"),
    /** The QDevice cannot connect to the qnetd in {@code subject}. The text is the reason. */
    QNETD_UNREACHABLE("qnetd-unreachable"),
    /** The QDevice has begun to cast its vote. */
    VOTE_CAST("vote-cast"),
    /** The QDevice has withdrawn its vote. */
    VOTE_WITHDRAWN("vote-withdrawn"),
    /** The QDevice's heuristics have begun to pass. */
    HEURISTICS_PASSED("heuristics-passed"),
    /** The QDevice's heuristics have begun to fail. */
    HEURISTICS_FAILED("heuristics-failed");

    private final String id;

    EventCode(String id) {
        this.id = id;
    }

    /**
     * Returns the name under which the event log stores this code. It never changes, even if the constant is renamed.
     */
    public String id() {
        return id;
    }

    /** Returns the code with this {@link #id()}, or nothing if this release does not know it. */
    public static Optional<EventCode> byId(String id) {
        return Stream.of(values()).filter(code -> code.id.equals(id)).findFirst();
    }
}
