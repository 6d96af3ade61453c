package org.quorate.agent.metrics;

import java.util.List;
import java.util.Locale;

/** Every metric, under its own name in lower case. Those that end with {@code _total} are counters, all others gauges. */
enum Metric {
    HA_CLUSTER_SCRAPE_SUCCESS("Whether the engine has told its votes.", "collector"),
    HA_CLUSTER_SCRAPE_DURATION_SECONDS("How long the scrape has waited for the node's facts.", "collector"),
    HA_CLUSTER_COROSYNC_QUORATE("Whether this node's partition has quorum."),
    HA_CLUSTER_COROSYNC_QUORUM_VOTES("Votes: expected_votes, highest_expected, total_votes, quorum.", "type"),
    HA_CLUSTER_COROSYNC_MEMBER_VOTES("Votes of each member and of the quorum device.", "local", "node", "node_id"),
    HA_CLUSTER_COROSYNC_RING_ERRORS("Rings that are marked as faulty, which with knet none ever is."),

    QUORATE_NODE_INFO("1, with the node's names and Quorate's version.", "cluster", "node", "node_id", "version"),
    QUORATE_ENGINE_UP("Whether the engine answers."),
    QUORATE_UNKNOWN("1 for each part of the node that could not be looked at.", "part"),
    QUORATE_CONFIG_VERSION("config_version of corosync.conf in the engine, on the disk and in the tree.", "place"),
    QUORATE_CONFIG_VALID("Whether an engine would start with the corosync.conf on the disk."),

    QUORATE_HAS_QUORUM("Whether this node's partition has quorum."),
    QUORATE_VOTES("Votes: expected, present, needed.", "type"),
    QUORATE_MEMBERS("Nodes in this node's ring."),
    QUORATE_PEER_MEMBER("Whether another node of the node list is in this node's ring.", "peer", "peer_id"),
    QUORATE_DEVICE_VOTING("Whether the configured quorum device votes for this partition."),
    QUORATE_DEVICE_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("When this node's certificate for the quorum device ends."),
    QUORATE_MEMBERSHIP_CHANGES_TOTAL("New rings, by what has led to them.", "cause"),
    QUORATE_RINGS_FORMED_TOTAL("New rings, as the engine counts them."),
    QUORATE_CONSENSUS_TIMEOUTS_TOTAL("Times that nodes did not agree on the members in time."),

    QUORATE_TOKEN_TIMEOUT_SECONDS("The effective token timeout."),
    QUORATE_TOKEN_ROTATION_SECONDS("Mean time between two visits of the token, over up to 100 of them."),
    QUORATE_TOKEN_HOLD_SECONDS("Mean time for which this node keeps the token."),
    QUORATE_TOKENS_RECEIVED_TOTAL("Visits of the token."),
    QUORATE_TOKEN_WARNINGS_TOTAL("Times that the token was so late that the engine warned."),
    QUORATE_TOKEN_LOSSES_TOTAL("Token timeouts, by the state that the ring was in.", "state"),
    QUORATE_MESSAGES_SENT_TOTAL("Packets of messages that this node has put on the ring."),
    QUORATE_MESSAGES_RECEIVED_TOTAL("Packets of messages that it has received."),
    QUORATE_RETRANSMISSIONS_TOTAL("Packets that it has sent again because a member lacked them."),
    QUORATE_PACKETS_REJECTED_TOTAL("Packets that were dropped, such as for failed authentication.", "reason"),
    QUORATE_ENGINE_STALLS_TOTAL("Times that the engine was not scheduled."),
    QUORATE_ENGINE_STALLED_SECONDS_TOTAL("How long these have lasted."),
    QUORATE_CLIENT_QUEUED_MESSAGES("Messages that local clients have not read."),

    QUORATE_LINK_UP("Whether the link to a peer is connected.", "link", "peer", "peer_id"),
    QUORATE_LINK_LATENCY_SECONDS("Running average of knet's round trips, while it is up.", "link", "peer", "peer_id"),
    QUORATE_LINK_MTU_BYTES("Data bytes of a packet, while it is up.", "link", "peer", "peer_id"),
    QUORATE_LINK_DOWNS_TOTAL("Times that it went down.", "link", "peer", "peer_id"),
    QUORATE_LINK_PINGS_SENT_TOTAL("knet's pings to the peer.", "link", "peer", "peer_id"),
    QUORATE_LINK_PONGS_RECEIVED_TOTAL("Answers to them; the rest is loss.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_LOSS_RATIO("Share of the last ICMP echo requests without an answer.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_SECONDS("Median of their round trips.", "link", "peer", "peer_id"),
    QUORATE_LINK_ECHO_JITTER_SECONDS("Their interquartile range.", "link", "peer", "peer_id"),

    QUORATE_GROUP_MEMBERS("Nodes in each group of the cluster file system.", "group"),
    QUORATE_FILESYSTEM_STATE("1 for the state that the mount is in, 0 for the others.", "state"),
    QUORATE_FILESYSTEM_DATABASE_BYTES("Size of config.db."),
    QUORATE_FILESYSTEM_JOURNAL_BYTES("Size of the journal."),
    QUORATE_FILESYSTEM_GUESTS("Guests in the directory of each node.", "owner"),
    QUORATE_DISK_FREE_BYTES("Free space under a directory of state.", "directory"),
    QUORATE_DISK_SIZE_BYTES("All space under it.", "directory"),
    QUORATE_DISK_READ_ONLY("Whether it is mounted read-only.", "directory"),
    QUORATE_DISK_SYNC_SECONDS("How long a small file took to reach that disk.", "directory"),

    QUORATE_PROCESS_INFO("1 for each daemon that runs: quorate or the original.", "implementation", "process"),
    QUORATE_PROCESS_UPTIME_SECONDS("Time since its start.", "process"),
    QUORATE_PROCESS_CPU_SECONDS_TOTAL("Processor time that it has used.", "process"),
    QUORATE_PROCESS_RESIDENT_BYTES("Its memory in RAM; with Quorate that of its whole JVM.", "process"),
    QUORATE_PROCESS_SWAPPED_BYTES("Its memory in swap.", "process"),
    QUORATE_EXPORTER_JVM_HEAP_USED_BYTES("Heap in use in the JVM that serves these metrics, not the engine's."),
    QUORATE_EXPORTER_JVM_HEAP_MAX_BYTES("The limit of that heap.");

    static final String COUNTER_SUFFIX = "_total";

    private final String help;
    private final List<String> labels;

    Metric(String help, String... labels) {
        this.help = help;
        this.labels = List.of(labels);
    }

    String sampleName() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isCounter() {
        return sampleName().endsWith(COUNTER_SUFFIX);
    }

    String help() {
        return help;
    }

    List<String> labels() {
        return labels;
    }
}
