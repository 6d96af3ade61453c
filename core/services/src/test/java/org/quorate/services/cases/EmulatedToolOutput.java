package org.quorate.services.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.base.StatusCode;
import org.quorate.base.VotequorumFlag;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.report.QuorumtoolReport;
import org.quorate.services.report.VoteSummary;
import org.quorate.services.virtual.VirtualNode;
import org.quorate.services.votequorum.VotequorumInfo;

/** What the command line tools would print and return on a virtual node. */
record EmulatedToolOutput(int exitStatus, String text) {
    private static final EmulatedToolOutput SILENT = new EmulatedToolOutput(0, "");
    /** The options that take a number, with the error message for an invalid value. */
    private static final Map<String, String> VALUED = Map.of(
            "-e", "New expected votes value was not valid, try a positive number",
            "-v", "New votes value was not valid, try a positive number or zero",
            "-n", "The nodeid was not valid, try a positive number");

    /** Emulates corosync-quorumtool. If several actions are given, the last one is performed. */
    static EmulatedToolOutput quorumtool(VirtualNode node, String arguments) {
        String action = "-s";
        int nodeId = 0;
        int number = 0;
        List<String> words = List.of(arguments.strip().split(" +", -1));
        for (int i = 0; i < words.size(); i++) {
            String option = words.get(i);
            boolean valued = VALUED.containsKey(option);
            String value = valued && i + 1 < words.size() ? words.get(++i) : "";
            if (valued && !isNumber(value, option.equals("-v") ? 0 : 1)) {
                return new EmulatedToolOutput(1, VALUED.get(option) + '\n');
            }
            switch (option) {
                case "-n" -> nodeId = Integer.parseInt(value);
                case "-e", "-v" -> {
                    action = option;
                    number = Integer.parseInt(value);
                }
                case "-s", "-i" -> {
                    // The status of a virtual node shows addresses anyway.
                }
                default -> throw new IllegalArgumentException("option " + option + " of corosync-quorumtool");
            }
        }
        int shown = nodeId == 0 ? node.id() : nodeId;
        return switch (action) {
            case "-e" ->
                answer(node.services().votequorum().setExpectedVotes(number), "Unable to set expected votes: ");
            case "-v" ->
                answer(
                        node.services().votequorum().setVotes(nodeId, number),
                        "Unable to set votes " + number + " for nodeid: " + shown + ": ");
            default ->
                new EmulatedToolOutput(exitStatus(status(node)), status(node).text());
        };
    }

    private static boolean isNumber(String text, int least) {
        return text.matches("[0-9]{1,9}") && Integer.parseInt(text) >= least;
    }

    private static EmulatedToolOutput answer(StatusCode status, String failure) {
        return status == StatusCode.OK ? SILENT : new EmulatedToolOutput(1, failure + status.csName() + '\n');
    }

    /** Emulates corosync-cmapctl with -s or -g. */
    static EmulatedToolOutput cmapctl(VirtualNode node, String arguments) {
        String[] words = arguments.strip().split(" +", 4);
        if (words.length != (words[0].equals("-s") ? 4 : 2) || !words[0].matches("-[gs]")) {
            throw new IllegalArgumentException("corosync-cmapctl " + arguments);
        }
        String key = words[1];
        if (words[0].equals("-g")) {
            CmapValue value = node.cmap().get(key);
            return value == null
                    ? new EmulatedToolOutput(1, "Can't get key " + key + ". Error CS_ERR_NOT_EXIST\n")
                    : new EmulatedToolOutput(0, key + " (" + value.type().word() + ") = " + value.text() + "\n");
        }
        StatusCode status = node.services().cmap().set(key, value(words[2], words[3]));
        return answer(status, "Failed to set key " + key + ". Error ");
    }

    private static CmapValue value(String type, String text) {
        for (CmapType candidate : CmapType.values()) {
            if (candidate.word().equals(type)) {
                return candidate.isInteger()
                        ? CmapValue.ofInteger(candidate, Long.parseLong(text))
                        : CmapValue.string(text);
            }
        }
        throw new IllegalArgumentException("unknown type " + type);
    }

    /** Emulates corosync-quorumtool -s -i. */
    static QuorumtoolReport status(VirtualNode node) {
        var services = node.services();
        List<QuorumtoolReport.Row> rows = new ArrayList<>();
        for (int id : services.quorum().view()) {
            VotequorumInfo info = services.votequorum().getInfo(id);
            if (info != null) {
                rows.add(row(info, "10.77.0." + id));
            }
        }
        VotequorumInfo local = services.votequorum().getInfo(0);
        if (local == null) {
            throw new IllegalStateException("a node always knows itself");
        }
        return new QuorumtoolReport(
                "Sun Nov 22 07:32:51 2026",
                "corosync_votequorum",
                node.id(),
                services.quorum().viewRingId(),
                services.quorum().isQuorate(),
                VoteSummary.of(local),
                rows,
                new QuorumtoolReport.Options(false, false));
    }

    private static QuorumtoolReport.Row row(VotequorumInfo info, String name) {
        QuorumtoolReport.QdeviceState qdevice = new QuorumtoolReport.QdeviceState(
                info.has(VotequorumFlag.QDEVICE_REGISTERED),
                info.has(VotequorumFlag.QDEVICE_ALIVE),
                info.has(VotequorumFlag.QDEVICE_CAST_VOTE),
                info.has(VotequorumFlag.QDEVICE_MASTER_WINS));
        return new QuorumtoolReport.Row(info.nodeId(), info.votes(), qdevice, name);
    }

    /** Returns the exit status of corosync-quorumtool -s. */
    static int exitStatus(QuorumtoolReport report) {
        return report.quorate() ? 0 : 2;
    }
}
