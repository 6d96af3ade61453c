package org.quorate.simulation.invariant;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.engine.NodeEvent;
import org.quorate.qdevice.SettingValueParser;
import org.quorate.services.ServiceEngines;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.SimulatedNode;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks quorum safety (spec 30 §4): two partitions without a common member are never both quorate. A node counts as
 * quorate in the membership that it last installed. A node that has not noticed a partition yet is therefore not
 * counted against those that have, because their memberships overlap. They need not overlap if a tie breaker made half
 * of a ring quorate. In that case, a node that has not noticed is ignored once another of its members has been quorate
 * without it in a later ring. No node is quorate before there is a ring.
 *
 * <p>The following give up this guarantee, as their documentation says, and are not checked:
 *
 * <ul>
 *   <li>{@code two_node}: after a partition both nodes stay quorate and fencing decides;
 *   <li>{@code last_man_standing}, {@code allow_downscale} and {@code expected_votes}, but only for a partition whose
 *       quorum they have lowered to half of the configured votes or less;
 *   <li>{@code auto_tie_breaker} with a list of nodes while {@code wait_for_all} is off: the operator decides which
 *       side wins;
 *   <li>a quorum device with {@code handover: off}, with the algorithm {@code test}, or with {@code lms} and
 *       {@code wait_for_all};
 *   <li>no quorum provider: every node is always quorate;
 *   <li>an operator who lowers the expected votes manually, but only for the nodes of that partition, while their
 *       quorum is half of the configured votes or less, and until they have been in a ring whose votes raise it again.
 * </ul>
 */
final class QuorumSafety extends Invariant {
    private record Component(RingId ring, Set<Integer> members) {}

    private final Map<NodeIncarnation, Component> quorate = new HashMap<>();
    /** The membership in which each node was last quorate, whether or not it still is. */
    private final Map<Integer, Component> lastQuorate = new HashMap<>();

    /** The nodes that may still have the expected votes that an operator has set. */
    private final Set<Integer> setByHand = new HashSet<>();

    private boolean isPromised = true;

    @Override
    void onStart(NodeIncarnation process) {
        // The options are read at the first quorum event, when the node has its cmap.
        quorate.remove(process);
    }

    @Override
    void onEvent(NodeIncarnation process, NodeEvent event) {
        if (!(event instanceof NodeEvent.QuorumChanged changed)) {
            return;
        }
        isPromised &= isGuaranteedBy(process.node().node().cmap());
        trackVotesSetByHand(process, changed.members());
        if (changed.quorate() && changed.members().isEmpty()) {
            violated(process + " is quorate without members");
        }
        if (!changed.quorate()) {
            quorate.remove(process);
            return;
        }
        Component mine = new Component(changed.ringId(), new HashSet<>(changed.members()));
        quorate.put(process, mine);
        lastQuorate.put(process.nodeId(), mine);
        if (!isPromised || isLoweredByHand(process) || isLoweredByOption(process)) {
            return;
        }
        List<NodeIncarnation> others = new ArrayList<>(quorate.keySet());
        for (NodeIncarnation other : others) {
            Component theirs = quorate.get(other);
            if (theirs != null
                    && !isLoweredByHand(other)
                    && theirs.members.stream().noneMatch(mine.members::contains)
                    && !hasBeenLeftBehind(other, theirs)
                    && !isLoweredByOption(other)
                    && !awaitsDevice(other)) {
                violated(process + " is quorate in " + mine.ring + " with " + mine.members + " while " + other
                        + " is quorate in " + theirs.ring + " with " + theirs.members);
            }
        }
    }

    /**
     * Returns whether another member has moved on to a later quorate ring without this process, which has not noticed
     * yet.
     */
    private boolean hasBeenLeftBehind(NodeIncarnation process, Component component) {
        return component.members.stream()
                .map(lastQuorate::get)
                .anyMatch(later -> later != null
                        && Long.compareUnsigned(later.ring.seq(), component.ring.seq()) > 0
                        && !later.members.contains(process.nodeId()));
    }

    /**
     * Returns whether the process is excused because of its QDevice, whose vote expires with time. A node that is not
     * scheduled, or whose ring carries no messages, does nothing until it has recounted the votes.
     */
    private static boolean awaitsDevice(NodeIncarnation process) {
        ServiceEngines services = process.node().node().services();
        VotequorumInfo info = Objects.requireNonNull(services.votequorum().getInfo(0));
        return info.qdeviceVotes() > 0
                && (process.node().isPaused() || services.gate().isInSync() || info.totalVotes() < info.quorum());
    }

    void onVotesSetByHand(NodeIncarnation process) {
        setByHand.add(process.nodeId());
        ConfigurationChange regular = process.regular();
        if (regular != null) {
            Arrays.stream(regular.members()).forEach(setByHand::add);
        }
    }

    /**
     * A lowered value outlasts the ring in which it was set, and reaches nodes that join. It ends where the votes that
     * are present give a quorum of more than half, because the expected votes are never fewer than those.
     */
    private void trackVotesSetByHand(NodeIncarnation process, List<Integer> members) {
        if (members.stream().noneMatch(setByHand::contains)) {
            return;
        }
        long present = process.node().cluster().nodes().stream()
                .filter(node -> members.contains(node.nodeId()))
                .mapToInt(SimulatedNode::configuredVotes)
                .sum();
        if (2 * (present / 2 + 1) > process.clusterVotes()) {
            setByHand.remove(process.nodeId());
        } else {
            setByHand.add(process.nodeId());
        }
    }

    private boolean isLoweredByHand(NodeIncarnation process) {
        return setByHand.contains(process.nodeId()) && isLowered(process);
    }

    @Override
    void onGone(NodeIncarnation process) {
        quorate.remove(process);
        setByHand.remove(process.nodeId());
    }

    /**
     * Returns whether the process has options that guarantee a single quorum, and a quorum that neither they nor an
     * operator have lowered.
     */
    static boolean isGuaranteedNow(NodeIncarnation process) {
        return isGuaranteedBy(process.node().cmap()) && !isLowered(process);
    }

    private static boolean isLoweredByOption(NodeIncarnation process) {
        Cmap map = process.node().cmap();
        boolean canLower = isOn(map, "last_man_standing")
                || isOn(map, "allow_downscale")
                || map.getInteger("quorum.expected_votes", CmapType.U32, 0) != 0;
        return canLower && isLowered(process);
    }

    private static boolean isLowered(NodeIncarnation process) {
        VotequorumInfo info = Objects.requireNonNull(
                process.node().node().services().votequorum().getInfo(0));
        return 2L * info.quorum() <= process.clusterVotes();
    }

    static boolean isGuaranteedBy(Cmap map) {
        return "corosync_votequorum".equals(map.getString("quorum.provider"))
                && isGuaranteedByDevice(map)
                && !isOn(map, "two_node")
                && !(listsTieBreakers(map) && !isOn(map, "wait_for_all"));
    }

    /** Returns whether the lowest or the highest node breaks a tie. */
    static boolean hasOneTieBreaker(Cmap map) {
        return isOn(map, "auto_tie_breaker") && !listsTieBreakers(map);
    }

    private static boolean listsTieBreakers(Cmap map) {
        String tieBreakers = map.getString("quorum.auto_tie_breaker_node");
        return tieBreakers != null && !List.of("lowest", "highest").contains(tieBreakers);
    }

    private static boolean isGuaranteedByDevice(Cmap map) {
        String algorithm = map.getString("quorum.device.net.algorithm");
        String handover = map.getString("quorum.device.net.handover");
        return !"test".equals(algorithm)
                && !("lms".equals(algorithm) && isOn(map, "wait_for_all"))
                && (handover == null || SettingValueParser.isOn(handover));
    }

    private static boolean isOn(Cmap map, String option) {
        return map.getInteger("quorum." + option, CmapType.U8, 0) != 0;
    }
}
