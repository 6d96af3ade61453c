package org.quorate.services.votequorum;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;

/**
 * Reads the quorum section and the nodelist from the configuration map (spec 30 §4.4; the step numbers below are the
 * spec's). At startup, an invalid combination is an error. At run time it is logged, and the affected device or option
 * is disabled.
 */
final class QuorumConfigurationReader {
    private static final String ERROR = "configuration error: ";
    private static final int UNSET = -1;

    private final Cmap cmap;
    private final Log log;
    private final boolean allowUnsafe;

    /**
     * Creates a reader.
     *
     * @param allowUnsafe whether to accept, as corosync does, combinations that allow split brain
     */
    QuorumConfigurationReader(Cmap cmap, Log log, boolean allowUnsafe) {
        this.cmap = cmap;
        this.log = log;
        this.allowUnsafe = allowUnsafe;
    }

    /** The state of the running service on which reading the configuration depends. */
    record RuntimeState(boolean runtime, boolean deviceRegistered, int expectedVotesTracked) {}

    /**
     * The results of reading the configuration, other than the settings.
     *
     * @param error why the service cannot start, or {@code null}
     * @param usable false if the values below must not be applied
     * @param ownVotes the votes of this node
     * @param expectedVotes the expected votes with which this node begins; {@link #UNSET} to keep the current ones
     * @param deviceVotes the votes of the quorum device; {@link #UNSET} to keep the current ones
     * @param listedVotes the sum of the nodelist's votes; 0 without a nodelist
     * @param votesByNode the nodelist's votes by node id; empty without a nodelist, or if an entry has no id
     */
    record ReadResult(
            @Nullable ConfigurationError error,
            boolean usable,
            int ownVotes,
            int expectedVotes,
            int deviceVotes,
            int listedVotes,
            Map<Integer, Integer> votesByNode) {
        static ReadResult failed(ConfigurationError error) {
            return new ReadResult(error, false, 0, UNSET, UNSET, 0, Map.of());
        }

        boolean hasExpectedVotes() {
            return expectedVotes != UNSET;
        }

        boolean hasDeviceVotes() {
            return deviceVotes != UNSET;
        }
    }

    /** The number of nodes and the votes in the nodelist. */
    private record NodeList(int count, int expectedVotes, int ownVotes, Map<Integer, Integer> votesByNode) {
        boolean isPresent() {
            return count > 0;
        }
    }

    /** The device subsection. {@code votes} is UNSET if it is not configured. */
    private record Device(boolean configured, int votes) {}

    /** Loads the tracked expected votes, if the startup options turn out to need them. */
    @FunctionalInterface
    interface TrackedVotes {
        int load();
    }

    ReadResult read(QuorumSettings settings, RuntimeState runtimeState, TrackedVotes trackedVotes) {
        boolean runtime = runtimeState.runtime;
        log(Level.DEBUG, "Reading configuration (runtime: %d)", runtime ? 1 : 0);
        // Step 2
        int expectedVotes = number(QuorumConfigKeys.EXPECTED_VOTES);
        NodeList nodeList = readNodeList();
        Device device = readDevice(settings);
        boolean twoNode = isOn(QuorumConfigKeys.TWO_NODE);
        // Step 3
        if (!nodeList.isPresent() && expectedVotes == 0) {
            ConfigurationError error = error(
                            ErrorCode.NO_EXPECTED_VOTES, "nodelist or quorum.expected_votes must be configured")
                    .withSuffix("!");
            if (runtime) {
                crit(error.text());
                crit("will continue with current runtime data");
            }
            return ReadResult.failed(error);
        }
        // Step 4. two_node makes the quorum 1, so the node that the device has voted against would stay quorate too. A
        // running node cannot refuse to start, and keeps whichever of the two it is using.
        if (twoNode && device.configured) {
            ConfigurationError error = error(
                            ErrorCode.TWO_NODE_WITH_DEVICE,
                            "two_node and quorum device cannot be configured at the same time")
                    .withSuffix("!");
            if (!runtime) {
                return ReadResult.failed(error);
            }
            crit(error.text());
            if (runtimeState.deviceRegistered) {
                crit("quorum device is registered, disabling two_node");
                twoNode = false;
            } else {
                crit("quorum device is not registered, allowing two_node");
                settings.deviceAllowed = false;
            }
        }
        // Step 1 comes this late so that a failure in step 3 leaves the settings unchanged.
        settings.twoNode = twoNode;
        settings.tieBreaker = settings.tieBreakerAtStart;
        // Step 5
        int tracked = runtimeState.expectedVotesTracked;
        if (!runtime) {
            readStartOptions(settings);
            tracked = settings.expectedVotesTracking ? trackedVotes.load() : 0;
        }
        // Step 6. Without wait_for_all, two nodes that boot while their link is down would both be quorate at once.
        if (settings.waitForAllFollowsTwoNode) {
            settings.waitForAll = settings.twoNode;
        }
        ConfigurationError unsafe = refuseUnsafe(settings, nodeList, expectedVotes, runtime);
        if (unsafe != null) {
            return ReadResult.failed(unsafe);
        }
        ConfigurationError error = reconcileTieBreaker(settings, nodeList);
        if (error == null) {
            error = reconcileDevice(settings, device, nodeList, expectedVotes, runtime);
        }
        if (error != null) {
            return ReadResult.failed(error);
        }
        return derive(settings, runtimeState.runtime, device, nodeList, expectedVotes, tracked);
    }

    /** Derives the votes (steps 13 to 16). */
    private ReadResult derive(
            QuorumSettings settings, boolean runtime, Device device, NodeList nodeList, int configured, int tracked) {
        int deviceVotes = device.votes;
        int nodeExpected = nodeList.expectedVotes;
        if (device.configured
                && device.votes == UNSET
                && configured == 0
                && nodeList.isPresent()
                && nodeList.count == nodeExpected) {
            // The last of n nodes has n of 2n − 1 votes with the device, and the other n − 1 nodes have too few without
            // it.
            deviceVotes = nodeExpected - 1;
            nodeExpected = 2 * nodeExpected - 1;
        }
        int expectedVotes = settings.expectedVotesTracking ? tracked : configured;
        log(
                Level.DEBUG,
                "ev_tracking=%d, ev_tracking_barrier = %d: expected_votes = %d",
                settings.expectedVotesTracking ? 1 : 0,
                tracked,
                expectedVotes);
        int ownVotes = nodeList.isPresent() ? nodeList.ownVotes : number(QuorumConfigKeys.VOTES);
        int ownExpected = nodeList.isPresent() ? nodeExpected : UNSET;
        if (expectedVotes != 0) {
            ownExpected = expectedVotes;
        }
        if (!device.configured) {
            deviceVotes = 0;
        }
        if (runtime || settings.tieBreakerAtStart.isOn()) {
            cmap.set("runtime.votequorum.atb_type", CmapValue.u32(settings.tieBreaker.kind().number));
        }
        return new ReadResult(
                null, true, ownVotes, ownExpected, deviceVotes, nodeList.expectedVotes, nodeList.votesByNode);
    }

    private NodeList readNodeList() {
        CmapValue position = cmap.get("nodelist.local_node_pos");
        if (position == null || position.type() != CmapType.U32) {
            log(Level.DEBUG, "No nodelist defined or our node is not in the nodelist");
            return new NodeList(0, 0, 0, Map.of());
        }
        SortedMap<String, CmapValue> keys = cmap.withPrefix("nodelist.node.");
        int count = 0;
        long sum = 0;
        int own = 1;
        Map<Integer, Integer> votesByNode = new TreeMap<>();
        String previous = "";
        for (Map.Entry<String, CmapValue> entry : keys.entrySet()) {
            String rest = entry.getKey().substring("nodelist.node.".length());
            int dot = rest.indexOf('.');
            String number = dot < 0 ? rest : rest.substring(0, dot);
            if (dot < 0 || number.equals(previous)) {
                continue;
            }
            previous = number;
            int votes = u32("nodelist.node." + number + ".quorum_votes", 1);
            count++;
            sum += votes;
            CmapValue nodeId = cmap.get("nodelist.node." + number + ".nodeid");
            if (nodeId != null && nodeId.type() == CmapType.U32) {
                votesByNode.put((int) nodeId.asLong(), votes);
            }
            if (number.equals(position.text())) {
                own = votes;
            }
        }
        return new NodeList(
                count, NodeVoteTable.saturated(sum), own, votesByNode.size() == count ? votesByNode : Map.of());
    }

    private Device readDevice(QuorumSettings settings) {
        String model = cmap.getString("quorum.device.model");
        if (model == null || model.isEmpty()) {
            return new Device(false, UNSET);
        }
        settings.deviceAllowed = true;
        cmap.set("runtime.votequorum.qdevice_can_operate", CmapValue.u8(1));
        settings.deviceTimeoutMs = number(QuorumConfigKeys.DEVICE_TIMEOUT_MS);
        settings.deviceSyncTimeoutMs = number(QuorumConfigKeys.DEVICE_SYNC_TIMEOUT_MS);
        return new Device(true, u32("quorum.device.votes", UNSET));
    }

    /** Reads the options that never change while the service is running (step 5). */
    private void readStartOptions(QuorumSettings settings) {
        settings.allowDownscale = isOn(QuorumConfigKeys.ALLOW_DOWNSCALE);
        settings.expectedVotesTracking = isOn(QuorumConfigKeys.EXPECTED_VOTES_TRACKING) || settings.allowDownscale;
        CmapValue waitForAll = cmap.get("quorum.wait_for_all");
        settings.waitForAllFollowsTwoNode = waitForAll == null || waitForAll.type() != CmapType.U8;
        settings.waitForAll = isOn(QuorumConfigKeys.WAIT_FOR_ALL);
        settings.lastManStanding = isOn(QuorumConfigKeys.LAST_MAN_STANDING);
        settings.lastManStandingWindowMs = number(QuorumConfigKeys.LAST_MAN_STANDING_WINDOW_MS);
        settings.tieBreakerAtStart = readTieBreaker();
        settings.tieBreaker = settings.tieBreakerAtStart;
    }

    private TieBreaker readTieBreaker() {
        boolean on = isOn(QuorumConfigKeys.AUTO_TIE_BREAKER);
        String node = cmap.getString("quorum.auto_tie_breaker_node");
        if (node == null) {
            return on ? TieBreaker.LOWEST : TieBreaker.NONE;
        }
        if (!on) {
            log(Level.WARNING, "auto_tie_breaker_node: is meaningless if auto_tie_breaker is set to 0");
            return TieBreaker.NONE;
        }
        TieBreaker parsed = TieBreaker.parse(node);
        if (parsed == null) {
            log(
                    Level.WARNING,
                    "auto_tie_breaker_nodes is not valid. It must be 'lowest', 'highest' or a space-separated list of node"
                            + " IDs. auto_tie_breaker is disabled");
            return TieBreaker.NONE;
        }
        for (int i = 0; i < parsed.list().size(); i++) {
            log(
                    Level.DEBUG,
                    "ATB nodelist[%d] = %s",
                    i,
                    Integer.toUnsignedString(parsed.list().get(i)));
        }
        log(Level.DEBUG, "ATB type = %d", parsed.kind().number);
        return parsed;
    }

    /**
     * Checks for combinations that allow split brain (docs/reference/differences.md 1). They are refused at startup; at
     * run time, two_node is not applied.
     *
     * @return why the service must not start, or {@code null}
     */
    private @Nullable ConfigurationError refuseUnsafe(
            QuorumSettings settings, NodeList nodeList, int expectedVotes, boolean runtime) {
        int nodes = nodeList.isPresent() ? nodeList.count : expectedVotes;
        // A third node was added, and two_node was left in the file. A is cut off from B and C. Both sides have at most
        // two members, so both need only one vote.
        if (settings.twoNode && nodes > 2 && !isAllowed(QuorumConfigKeys.ALLOW_UNSAFE_TWO_NODE)) {
            ConfigurationError error = error(
                            ErrorCode.UNSAFE_TWO_NODE,
                            "two_node is set, but the cluster has " + nodes
                                    + " nodes: after a network partition, both sides could be quorate (split brain)")
                    .withSuffix(". Remove two_node, or set quorum.allow_unsafe_two_node: yes to accept the risk");
            if (!runtime) {
                return error;
            }
            crit(error.text());
            crit("two_node has been disabled, please fix your corosync.conf");
            settings.twoNode = false;
            if (settings.waitForAllFollowsTwoNode) {
                settings.waitForAll = false;
            }
        }
        // With the list "1 3", nodes 1 and 2 boot apart from 3 and 4. Node 3 has never seen node 1, so it takes itself
        // for the tie breaker, and both halves are quorate.
        if (!runtime
                && settings.tieBreaker.kind() == TieBreaker.Kind.LIST
                && !settings.waitForAll
                && !isAllowed(QuorumConfigKeys.ALLOW_UNSAFE_AUTO_TIE_BREAKER)) {
            return error(
                            ErrorCode.UNSAFE_TIE_BREAKER_LIST,
                            "auto_tie_breaker_node is a list and wait_for_all is not set: two partitions that start"
                                    + " separately could both be quorate (split brain)")
                    .withSuffix(
                            ". Set wait_for_all, or set quorum.allow_unsafe_auto_tie_breaker: yes to accept the risk");
        }
        return null;
    }

    /**
     * Returns whether an unsafe setting is allowed. The key is read each time, because a reload may bring it together
     * with that setting.
     */
    private boolean isAllowed(ConfigKey key) {
        return allowUnsafe || isOn(key);
    }

    /** Resolves conflicts between the tie breaker and other options (steps 7 and 8). */
    private @Nullable ConfigurationError reconcileTieBreaker(QuorumSettings settings, NodeList nodeList) {
        // With two_node, the node that loses the tie would stay quorate on its own vote.
        if (settings.twoNode && settings.tieBreaker.isOn()) {
            crit("two_node and auto_tie_breaker are both specified but are not compatible.");
            crit("two_node has been disabled, please fix your corosync.conf");
            settings.twoNode = false;
        }
        // Of five nodes, 1 and 2 are cut off one by one and then find each other. Two votes are half of five, rounded
        // down, so they would win a tie beside the other three. Only wait_for_all prevents that.
        boolean odd = nodeList.expectedVotes % 2 != 0;
        if (!settings.tieBreaker.isOn() || !odd || settings.waitForAll) {
            return null;
        }
        if (settings.lastManStanding) {
            crit("auto_tie_breaker is set, the cluster has an odd number of nodes");
            crit("and last_man_standing is also set. With this situation a better");
            crit("solution would be to disable LMS, leave ATB enabled, and also");
            crit("enable wait_for_all (mandatory for ATB in odd-numbered clusters).");
            crit("Due to this ambiguity, corosync will fail to start. Please fix your corosync.conf");
            return error(
                    ErrorCode.TIE_BREAKER_WITH_LAST_MAN_STANDING,
                    "auto_tie_breaker & last_man_standing not available in odd sized cluster");
        }
        crit("auto_tie_breaker is set and the cluster has an odd number of nodes.");
        crit("wait_for_all needs to be set for this configuration but it is missing");
        crit("Therefore auto_tie_breaker has been disabled. Please fix your corosync.conf");
        settings.tieBreaker = TieBreaker.NONE;
        return null;
    }

    /** Resolves conflicts between the quorum device and other options (steps 9 to 12). */
    private @Nullable ConfigurationError reconcileDevice(
            QuorumSettings settings, Device device, NodeList nodeList, int expectedVotes, boolean runtime) {
        ConfigurationError conflict =
                device.configured ? deviceConflict(settings, device, nodeList, expectedVotes) : null;
        if (conflict == null) {
            return null;
        }
        if (!runtime) {
            return conflict;
        }
        crit(conflict.text());
        crit("disabling quorum device operations");
        settings.deviceAllowed = false;
        cmap.set("runtime.votequorum.qdevice_can_operate", CmapValue.u8(0));
        return null;
    }

    /**
     * Returns why the device must not be used. A tie breaker could choose one half while the device chooses the other.
     * last_man_standing and allow_downscale lower the quorum of one partition, while the device can add its votes to
     * another. The remaining cases leave it open how many of the expected votes are the device's, or leave fewer than
     * two for the nodes.
     */
    private static @Nullable ConfigurationError deviceConflict(
            QuorumSettings settings, Device device, NodeList nodeList, int expectedVotes) {
        boolean votesGiven = device.votes != UNSET;
        if (settings.lastManStanding) {
            return incompatibleWithDevice(QuorumConfigKeys.LAST_MAN_STANDING);
        }
        if (settings.tieBreaker.isOn()) {
            return incompatibleWithDevice(QuorumConfigKeys.AUTO_TIE_BREAKER);
        }
        if (settings.allowDownscale) {
            return incompatibleWithDevice(QuorumConfigKeys.ALLOW_DOWNSCALE);
        }
        if (expectedVotes != 0 && !votesGiven) {
            return error(
                    ErrorCode.EXPECTED_VOTES_WITH_DEVICE,
                    "quorum.device.votes must be specified when quorum.expected_votes is set");
        }
        if (!votesGiven && nodeList.isPresent() && nodeList.count != nodeList.expectedVotes) {
            return error(
                    ErrorCode.DEVICE_VOTES_MISSING, "quorum.device.votes must be specified when not all nodes votes 1");
        }
        if (votesGiven && device.votes > 0 && expectedVotes != 0 && expectedVotes - device.votes < 2) {
            return error(
                    ErrorCode.EXPECTED_VOTES_WITH_DEVICE,
                    "quorum.device.votes is too high or expected_votes is too low");
        }
        return null;
    }

    private static ConfigurationError incompatibleWithDevice(ConfigKey option) {
        return ConfigurationError.of(
                        ErrorCode.OPTION_WITH_DEVICE,
                        option.path(),
                        "quorum.device is not compatible with " + option.name())
                .withPrefix(ERROR);
    }

    private static ConfigurationError error(ErrorCode code, String summary) {
        return ConfigurationError.of(code, summary).withPrefix(ERROR);
    }

    private boolean isOn(ConfigKey key) {
        return ConfigKeyValues.of(cmap).isOn(key);
    }

    private int number(ConfigKey key) {
        return NodeVoteTable.saturated(ConfigKeyValues.of(cmap).number(key));
    }

    /** Reads a u32 key, and caps its value at 2³¹−1. */
    private int u32(String key, int defaultValue) {
        return NodeVoteTable.saturated(cmap.getInteger(key, CmapType.U32, defaultValue));
    }

    private void crit(String text) {
        log(Level.CRIT, text);
    }

    private void log(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.VOTEQ, level, template, arguments);
    }
}
