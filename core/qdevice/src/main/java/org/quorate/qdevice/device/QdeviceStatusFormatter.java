package org.quorate.qdevice.device;

import java.util.List;
import java.util.function.LongFunction;
import org.quorate.base.WitnessRecord;
import org.quorate.qdevice.QdeviceStatusTextBuilder;
import org.quorate.qdevice.device.HeuristicsScheduler.Cause;
import org.quorate.qdevice.wire.QnetNodeListEntry;

/**
 * Formats the status that corosync-qdevice-tool prints (spec 80 §10.2). Additional lines appear only with a second
 * qnetd, with a witness, or during a handover.
 */
public final class QdeviceStatusFormatter {
    private static final List<String> STATES = List.of("not set", "member", "dead", "leaving");

    private final QdeviceStateMachine qdeviceStateMachine;
    private final QdeviceSettings settings;
    private final QdeviceStatusTextBuilder lines;
    private final LongFunction<String> date;

    private QdeviceStatusFormatter(QdeviceStateMachine machine, boolean verbose, LongFunction<String> date) {
        this.qdeviceStateMachine = machine;
        this.date = date;
        settings = machine.settings;
        lines = new QdeviceStatusTextBuilder(verbose);
    }

    /**
     * Returns the status text.
     *
     * @param date formats a time of the device's clock
     */
    public static String of(QdeviceStateMachine machine, boolean verbose, LongFunction<String> date) {
        QdeviceStatusFormatter status = new QdeviceStatusFormatter(machine, verbose, date);
        status.describeNode(machine.partition);
        machine.links.forEach(status::describeLink);
        return status.lines.toString();
    }

    private void describeNode(LocalPartitionState partition) {
        lines.add("Qdevice information\n-------------------\nModel:\t\t\tNet");
        lines.add("Node ID:\t\t" + Integer.toUnsignedString(settings.nodeId));
        lines.detail("HB interval:\t\t" + settings.timeoutMillis + "ms");
        lines.detail("Sync HB interval:\t" + settings.syncTimeoutMillis + "ms");
        partition
                .configured
                .version()
                .ifPresent(version -> lines.add("Configuration version:\t" + Long.toUnsignedString(version)));
        lines.add("Configured node list:" + entries(partition.configured.nodes()));
        HeuristicsSettings plan = qdeviceStateMachine.heuristics.plan;
        lines.detail(
                "Heuristics:\t\t" + (plan.isOn() ? "Enabled" + (plan.isRegular() ? "" : " only on sync") : "Disabled"));
        lines.detail("Ring ID:\t\t" + partition.ring);
        lines.add("Membership node list:\t" + QnetNodeListEntry.text(partition.membership()));
        lines.detail("Quorate:\t\t" + (partition.isQuorate ? "Yes" : "No"));
        lines.detail("Quorum node list:" + entries(partition.states));
        lines.detail("Expected votes:\t\t" + partition.expectedVotes);
        lines.detail("Last poll call:\t\t"
                + (partition.members.isEmpty() ? "Never" : date.apply(qdeviceStateMachine.lastPoll.nanos()) + cast()));
    }

    private String cast() {
        return qdeviceStateMachine.lastPoll.castsVote() ? " (cast vote)" : "";
    }

    private static String entries(List<QnetNodeListEntry> nodes) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < nodes.size(); index++) {
            QnetNodeListEntry node = nodes.get(index);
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

    private void describeLink(QnetdClientConnection link) {
        boolean isConnected = link.state == QnetdClientConnection.State.CONNECTED;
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
        lines.detail("Poll timer running:\t" + (qdeviceStateMachine.engineWaits ? "No" : "Yes" + cast()));
        lines.add("State:\t\t\t"
                + switch (link.state) {
                    case CONNECTED -> "Connected";
                    case FAILED -> "Connect failed";
                    case AWAITING_PREINIT_REPLY, AWAITING_INIT_REPLY -> "Connecting";
                });
        lines.addIf(
                qdeviceStateMachine.links.size() > 1,
                "Needed in a split:\t" + (qdeviceStateMachine.choice.needed().contains(link) ? "Yes" : "No"));
        lines.addIf(
                link.voteLease.handoverLeftMillis() > 0,
                "Vote counts in:\t\t" + link.voteLease.handoverLeftMillis() + "ms");
        WitnessRecord record = qdeviceStateMachine.witness.recordOf(link);
        if (record != null && record.id() != 0) {
            lines.add("Witness record:\t\t" + (record.isStored() ? "Stored" : "Cannot write"));
        }
        HeuristicsScheduler runs = qdeviceStateMachine.heuristics;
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
