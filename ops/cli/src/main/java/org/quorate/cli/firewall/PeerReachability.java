package org.quorate.cli.firewall;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Transport;
import org.quorate.config.key.TotemKeys;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * Determines whether this node reaches the others. With knet it checks each link. The other transports have no
 * heartbeats, so it checks the membership instead.
 */
final class PeerReachability {
    private static final Duration BUDGET = Duration.ofSeconds(5);

    private PeerReachability() {}

    /** Returns the links that are down, such as {@code link 0 to pve2 (node 2)}. */
    static List<String> down(DaemonTargetOptions target) throws CommandFailure {
        try (ClusterAccess access = target.connect(BUDGET)) {
            LinkStatus status = access.linkStatus();
            boolean isKnet = status.transport().equals("knet");
            List<Integer> members = isKnet
                    ? List.of()
                    : access.quorumStatus().members().stream()
                            .map(QuorumStatus.Member::nodeId)
                            .toList();
            List<String> down = new ArrayList<>();
            for (LinkStatus.Node node : status.nodes()) {
                String id = "node " + Integer.toUnsignedString(node.nodeId());
                String title = node.name() == null ? id : TextFormatting.printable(node.name()) + " (" + id + ')';
                node.links().stream()
                        .filter(link -> node.nodeId() != status.localNodeId() && link.enabled())
                        .filter(link -> isKnet ? !link.connected() : !members.contains(node.nodeId()))
                        .forEach(link -> down.add("link " + link.number() + " to " + title));
            }
            return down;
        } catch (ClusterAccessException failed) {
            throw DaemonTargetOptions.unknown(failed);
        }
    }

    /** Returns how long it takes until a link that has just been blocked is reported as down. */
    static Duration noticeTime(ClusterConfiguration cluster) {
        if (cluster.transport() != Transport.KNET) {
            return Duration.ofMillis(1000L
                    + cluster.totem().get(TotemKeys.TOKEN_MS)
                    + cluster.totem().get(TotemKeys.CONSENSUS_MS));
        }
        return Duration.ofMillis(1000
                + cluster.knet().links().stream()
                        .mapToLong(link -> (long) link.pingTimeoutMs() + link.pingIntervalMs())
                        .max()
                        .orElse(0));
    }
}
