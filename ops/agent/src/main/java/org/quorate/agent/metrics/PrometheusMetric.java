package org.quorate.agent.metrics;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * All metrics. A metric's name is that of its constant in lower case. Those that end with {@code _total} are counters,
 * and all others are gauges.
 */
enum PrometheusMetric {
    HA_CLUSTER_SCRAPE_SUCCESS("Whether corosync reported its votes.", "collector"),
    HA_CLUSTER_SCRAPE_DURATION_SECONDS("Time that the scrape took to collect the node's state.", "collector"),
    HA_CLUSTER_COROSYNC_QUORATE("Whether this node's partition has quorum."),
    HA_CLUSTER_COROSYNC_QUORUM_VOTES("Votes by type: expected_votes, highest_expected, total_votes, quorum.", "type"),
    HA_CLUSTER_COROSYNC_MEMBER_VOTES("Votes of each member and of the QDevice.", "local", "node", "node_id"),
    HA_CLUSTER_COROSYNC_RING_ERRORS("Number of rings that are marked as faulty. Always 0 with knet."),

    QUORATE_NODE_INFO(
            "Always 1. The labels identify the node and its Quorate version.", "cluster", "node", "node_id", "version"),
    QUORATE_ENGINE_UP("Whether corosync answers queries."),
    QUORATE_UNKNOWN("1 for each part of the node whose state could not be determined.", "part"),
    QUORATE_CONFIG_VERSION(
            "config_version in the running corosync (engine), in its corosync.conf (disk) and in /etc/pve (tree).",
            "place"),
    QUORATE_CONFIG_VALID("Whether corosync would start with the corosync.conf on disk."),

    QUORATE_HAS_QUORUM("Whether this node's partition has quorum."),
    QUORATE_VOTES("Votes by type: expected, present, needed.", "type"),
    QUORATE_MEMBERS("Number of nodes in this node's membership."),
    QUORATE_PEER_MEMBER("Whether a peer from the node list is in this node's membership.", "peer", "peer_id"),
    QUORATE_PEER_OFF("Whether a peer is absent and marked as off on purpose.", "peer", "peer_id"),
    QUORATE_DEVICE_VOTING("Whether the configured QDevice votes for this partition."),
    QUORATE_DEVICE_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("Time at which this node's QDevice certificate expires."),
    QUORATE_MEMBERSHIP_CHANGES_TOTAL("Membership changes by cause, counted from the event log.", "cause"),
    QUORATE_RINGS_FORMED_TOTAL("Membership changes, as counted by corosync."),
    QUORATE_CONSENSUS_TIMEOUTS_TOTAL("Number of times that the nodes did not agree on a membership in time."),

    QUORATE_TOKEN_TIMEOUT_SECONDS("The effective token timeout."),
    QUORATE_TOKEN_ROTATION_SECONDS("Mean token rotation time, over up to 100 rotations."),
    QUORATE_TOKEN_HOLD_SECONDS("Mean time for which this node holds the token."),
    QUORATE_TOKENS_RECEIVED_TOTAL("Number of times that this node received the token."),
    QUORATE_TOKEN_WARNINGS_TOTAL("Number of warnings about a late token."),
    QUORATE_TOKEN_LOSSES_TOTAL("Token timeouts, by the Totem state in which they occurred.", "state"),
    QUORATE_MESSAGES_SENT_TOTAL("Message packets that this node has sent."),
    QUORATE_MESSAGES_RECEIVED_TOTAL("Message packets that this node has received."),
    QUORATE_RETRANSMISSIONS_TOTAL("Packets that this node has retransmitted because a member missed them."),
    QUORATE_PACKETS_REJECTED_TOTAL("Packets that were rejected, for example because authentication failed.", "reason"),
    QUORATE_ENGINE_STALLS_TOTAL("Number of stalls in which corosync was not scheduled."),
    QUORATE_ENGINE_STALLED_SECONDS_TOTAL("Total duration of the stalls in which corosync was not scheduled."),
    QUORATE_CLIENT_QUEUED_MESSAGES("Messages that local clients have not read."),

    QUORATE_LINK_UP("Whether the link to a peer is connected.", "link", "peer", "peer_id"),
    QUORATE_LINK_LATENCY_SECONDS(
            "Running average of knet's round-trip time. Absent while the link is down.", "link", "peer", "peer_id"),
    QUORATE_LINK_MTU_BYTES("Data MTU of the link. Absent while the link is down.", "link", "peer", "peer_id"),
    QUORATE_LINK_DOWNS_TOTAL("Number of times that the link went down.", "link", "peer", "peer_id"),
    QUORATE_LINK_PINGS_SENT_TOTAL("knet pings sent to the peer.", "link", "peer", "peer_id"),
    QUORATE_LINK_PONGS_RECEIVED_TOTAL(
            "Replies to knet pings. The difference from the pings sent is the loss.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_LOSS_RATIO("Share of the most recent ICMP pings that got no reply.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_SECONDS("Median round-trip time of the most recent ICMP pings.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_JITTER_SECONDS(
            "Interquartile range of the round-trip times of the most recent ICMP pings.", "link", "peer", "peer_id"),

    QUORATE_GROUP_MEMBERS("Number of nodes in each pmxcfs process group.", "group"),
    QUORATE_FILESYSTEM_STATE("1 for the current state of the /etc/pve mount, 0 for the other states.", "state"),
    QUORATE_FILESYSTEM_DATABASE_BYTES("Size of config.db."),
    QUORATE_FILESYSTEM_JOURNAL_BYTES("Size of the pmxcfs write-ahead log."),
    QUORATE_FILESYSTEM_GUESTS("Number of guests in each node's directory.", "owner"),
    QUORATE_DISK_FREE_BYTES("Free space on the disk that holds a state directory.", "directory"),
    QUORATE_DISK_SIZE_BYTES("Size of the disk that holds a state directory.", "directory"),
    QUORATE_DISK_READ_ONLY("Whether the disk that holds a state directory is mounted read-only.", "directory"),
    QUORATE_DISK_SYNC_SECONDS("Time to write and sync a small file in a state directory.", "directory"),

    QUORATE_HA_SERVICES("Number of HA services in each state.", "state"),
    QUORATE_HA_SERVICE_INFO(
            "Always 1. The labels give the node and the state of an HA service.",
            "owner",
            "requested",
            "service",
            "state"),
    QUORATE_HA_SERVICE_AS_REQUESTED("Whether an HA service has reached its requested state.", "service"),
    QUORATE_HA_MASTER_ALIVE("Whether an HA master has written its status within the last minute."),
    QUORATE_HA_IS_MASTER("Whether this node is the live HA master."),
    QUORATE_HA_LRM_ALIVE("Whether this node's LRM has written its status within the last minute."),
    QUORATE_HA_WATCHDOG_ARMED("Whether this node's LRM or guard has armed the watchdog."),
    QUORATE_HA_LEASED("Whether a lease protects this node's HA services."),
    QUORATE_HA_UNREACHABLE_GUARDS("Number of members whose guard does not answer this node's."),
    QUORATE_HA_WATCHDOG_TAKEOVER(
            "Whether the master recovers services without an operator, by a watchdog, a lease or a fence device."),
    QUORATE_HA_WAITING_FOR_PROOF(
            "Whether the master waits for an operator's confirmation that a node is off.", "owner"),
    QUORATE_HA_DISARMED("Whether an operator has disarmed HA."),
    QUORATE_HA_LAST_RESET_TIMESTAMP_SECONDS("Time at which this node last started after its watchdog had expired."),

    QUORATE_PROCESS_INFO(
            "1 for each running daemon. The implementation is quorate or original.", "implementation", "process"),
    QUORATE_PROCESS_UPTIME_SECONDS("Time since the process started.", "process"),
    QUORATE_PROCESS_CPU_SECONDS_TOTAL("CPU time that the process has used.", "process"),
    QUORATE_PROCESS_RESIDENT_BYTES("Resident memory of the process. With Quorate, this is the whole JVM.", "process"),
    QUORATE_PROCESS_SWAPPED_BYTES("Memory of the process that is in swap.", "process"),
    QUORATE_EXPORTER_DETAILS_HIDDEN("Whether this scrape lacks the metrics that need a login or an API token."),
    QUORATE_EXPORTER_JVM_HEAP_USED_BYTES(
            "Heap in use in the JVM that serves these metrics, which is not that of corosync."),
    QUORATE_EXPORTER_JVM_HEAP_MAX_BYTES("Heap limit of the JVM that serves these metrics.");

    static final String COUNTER_SUFFIX = "_total";

    /** The names of the metrics about quorum, members, links and the states of services. Any other needs a login. */
    private static final Pattern HEALTH = Pattern.compile(
            "HA_CLUSTER_.*|QUORATE_(NODE_INFO|UNKNOWN|EXPORTER_DETAILS_HIDDEN"
                    + "|HAS_QUORUM|VOTES|DEVICE_VOTING|MEMBERS.*|PEER_MEMBER|GROUP_MEMBERS|RINGS_FORMED_TOTAL|CONSENSUS_.*"
                    + "|LINK_.*|TOKEN.*|MESSAGES_.*|RETRANSMISSIONS_TOTAL|PACKETS_.*|ENGINE_.*|FILESYSTEM_STATE|HA_.*)");

    private final String help;
    private final List<String> labels;

    PrometheusMetric(String help, String... labels) {
        this.help = help;
        this.labels = List.of(labels);
    }

    String sampleName() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isCounter() {
        return sampleName().endsWith(COUNTER_SUFFIX);
    }

    boolean isAboutHealth() {
        return HEALTH.matcher(name()).matches();
    }

    String help() {
        return help;
    }

    List<String> labels() {
        return labels;
    }
}
