package org.quorate.qdevice.device;

import java.util.List;
import java.util.function.LongFunction;
import org.quorate.qdevice.StatusLines;
import org.quorate.qdevice.device.HeuristicsRuns.Cause;
import org.quorate.qdevice.wire.NodeInfo;

/**
 * Formats the status that corosync-qdevice-tool prints (spec 80 §10.2). Additional lines appear only with a second
 * qnetd or during a handover.
 */
public final class DeviceStatus {
    private static final List<String> STATES = List.of("not set", "member", "dead", "leaving");

    private final Device device;
    private final DeviceSettings settings;
    private final StatusLines lines;
    private final LongFunction<String> date;

    private DeviceStatus(Device device, boolean verbose, LongFunction<String> date) {
        this.device = device;
        this.date = date;
        settings = device.settings;
        lines = new StatusLines(verbose);
    }

    /**
     * Returns the status text.
     *
     * @param date formats a time of the device's clock
     */
    public static String of(Device device, boolean verbose, LongFunction<String> date) {
        DeviceStatus status = new DeviceStatus(device, verbose, date);
        status.describeNode(device.partition);
        device.links.forEach(status::describeLink);
        return status.lines.toString();
    }

    private void describeNode(Partition partition) {
        lines.add("Qdevice information\n-------------------\nModel:\t\t\tNet");
        lines.add("Node ID:\t\t" + Integer.toUnsignedString(settings.nodeId));
        lines.detail("HB interval:\t\t" + settings.timeoutMillis + "ms");
        lines.detail("Sync HB interval:\t" + settings.syncTimeoutMillis + "ms");
        partition
                .configured
                .version()
                .ifPresent(version -> lines.add("Configuration version:\t" + Long.toUnsignedString(version)));
        lines.add("Configured node list:" + entries(partition.configured.nodes()));
        HeuristicsPlan plan = device.heuristics.plan;
        lines.detail(
                "Heuristics:\t\t" + (plan.isOn() ? "Enabled" + (plan.isRegular() ? "" : " only on sync") : "Disabled"));
        lines.detail("Ring ID:\t\t" + partition.ring);
        lines.add("Membership node list:\t" + NodeInfo.text(partition.membership()));
        lines.detail("Quorate:\t\t" + (partition.isQuorate ? "Yes" : "No"));
        lines.detail("Quorum node list:" + entries(partition.states));
        lines.detail("Expected votes:\t\t" + partition.expectedVotes);
        lines.detail("Last poll call:\t\t"
                + (partition.members.isEmpty() ? "Never" : date.apply(device.lastPoll.nanos()) + cast()));
    }

    private String cast() {
        return device.lastPoll.castsVote() ? " (cast vote)" : "";
    }

    private static String entries(List<NodeInfo> nodes) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < nodes.size(); index++) {
            NodeInfo node = nodes.get(index);
            if (node.id() != 0) {
                text.append("\n    " + index + "\tNode ID = " + Integer.toUnsignedString(node.id()))
                        .append(
                                node.dataCenter() == 0
                                        ? ""
                                        : ", Data center ID = " + Integer.toUnsignedString(node.dataCenter()))
                        .append(node.state() == 0 ? "" : ", State = " + STATES.get(node.state()));
            }
        }
        return text.toString();
    }

    private void describeLink(ServerLink link) {
        boolean isConnected = link.state == ServerLink.State.CONNECTED;
        lines.add("\nQdevice-net information\n----------------------");
        lines.add("Cluster name:\t\t" + settings.cluster);
        lines.add("QNetd host:\t\t" + link.address);
        lines.addIf(lines.isVerbose() && settings.ipVersion != 0, "Force IP version:\t" + settings.ipVersion);
        lines.detail("Connect timeout:\t" + settings.connectMillis + "ms");
        lines.detail("HB interval:\t\t" + settings.heartbeatMillis + "ms");
        lines.detail("VQ vote timer interval:\t" + settings.pollMillis() + "ms");
        lines.detail("TLS:\t\t\t" + settings.tls);
        lines.add("Algorithm:\t\t" + settings.algorithm);
        lines.add("Tie-breaker:\t\t" + settings.tieBreaker);
        lines.detail("KAP Tie-breaker:\t" + keepActive(isConnected && !link.knowsKeepActive));
        lines.detail("Poll timer running:\t" + (device.engineWaits ? "No" : "Yes" + cast()));
        lines.add("State:\t\t\t"
                + switch (link.state) {
                    case CONNECTED -> "Connected";
                    case FAILED -> "Connect failed";
                    case AWAITING_PREINIT_REPLY, AWAITING_INIT_REPLY -> "Connecting";
                });
        lines.addIf(
                device.links.size() > 1,
                "Needed in a split:\t" + (device.choice.needed().contains(link) ? "Yes" : "No"));
        lines.addIf(
                link.grant.handoverLeftMillis() > 0, "Vote counts in:\t\t" + link.grant.handoverLeftMillis() + "ms");
        HeuristicsRuns runs = device.heuristics;
        lines.addIf(
                runs.plan.isOn(),
                "Heuristics result:\t" + runs.latest
                        + (lines.isVerbose()
                                ? " (regular: " + runs.result(Cause.REGULAR) + ", membership: "
                                        + runs.result(Cause.MEMBERSHIP) + ", connect: " + runs.result(Cause.CONNECT)
                                        + ')'
                                : ""));
        if (isConnected) {
            lines.detail("TLS active:\t\t" + (link.hasTls ? "Yes" : "No")
                    + (link.connection().hasSentCertificate() ? " (client certificate sent)" : ""));
            lines.detail("Connected since:\t" + date.apply(link.connectedNanos));
            link.echoedNanos.ifPresent(nanos -> lines.detail("Echo reply received:\t" + date.apply(nanos)));
        }
    }

    private String keepActive(boolean isServerOld) {
        String wanted = settings.keepsActive ? "Enabled" : "Disabled";
        return switch (settings.algorithm) {
            case TEST -> "Unsupported by algorithm";
            case LMS, TWO_NODE_LMS -> "Algorithm hard-coded";
            case FFSPLIT -> isServerOld ? "Unsupported by QNetd" : wanted;
        };
    }
}
