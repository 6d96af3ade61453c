package org.quorate.cli.report;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.base.IpAddress;
import org.quorate.engine.LocalClient;
import org.quorate.engine.NodeInput;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.Replay;
import org.quorate.knet.KnetPacketDescriber;
import org.quorate.tools.output.RecordingLogPrinter;

/** Formats the output of {@code quorate record} and {@code quorate replay}. */
public final class RecordingTextFormatter {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");
    private static final DateTimeFormatter TIME_OF_DAY = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private RecordingTextFormatter() {}

    /** Formats the summary of a replay. */
    public static String replay(Recording recording, ReplayTotals totals, Replay.Outcome outcome) {
        StringBuilder text = new StringBuilder();
        text.append("Recording of node ")
                .append(Integer.toUnsignedString(recording.nodeId()))
                .append(", ")
                .append(recording.product())
                .append("\n  written because of  ")
                .append(recording.reason())
                .append("\n  node started        ")
                .append(TIME.format(
                        Instant.ofEpochMilli(recording.startEpochMillis()).atZone(ZoneId.systemDefault())))
                .append("\n  holds               ")
                .append(RecordingLogPrinter.extent(recording))
                .append(recording.hasPayloads() ? "" : "\n  payloads            replaced with zeros")
                .append("\n  inputs              ")
                .append(totals.inputs().entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey())
                        .collect(Collectors.joining(", ")))
                .append('\n');
        if (!Replay.canOnlyShow(recording)) {
            text.append("  outputs             ")
                    .append(totals.datagramsSent())
                    .append(" datagrams, ")
                    .append(totals.deliveries())
                    .append(" messages, events and answers for clients\n");
        }
        return text.append(outcome(recording, outcome)).append('\n').toString();
    }

    private static String outcome(Recording recording, Replay.Outcome outcome) {
        return switch (outcome) {
            case Replay.Outcome.Identical identical ->
                "Replayed to identical outputs: all " + identical.inputs() + " inputs";
            case Replay.Outcome.Different different ->
                "Different from input " + different.input().number() + " on ("
                        + time(recording, different.input().nanos()) + ", "
                        + input(different.input().input()) + "): " + different.what();
            case Replay.Outcome.Impossible impossible -> "Not replayed: " + impossible.reason();
        };
    }

    /** Formats the wall-clock time of an input. */
    static String time(Recording recording, long nanos) {
        return TIME_OF_DAY.format(
                Instant.ofEpochMilli(recording.epochMillis(nanos)).atZone(ZoneId.systemDefault()));
    }

    /** Describes an input in one line. */
    static String input(NodeInput input) {
        return switch (input) {
            case NodeInput.Start _ -> "start";
            case NodeInput.Timers _ -> "timers";
            case NodeInput.ShutDown _ -> "shut down by a signal";
            case NodeInput.Datagram it ->
                KnetPacketDescriber.of(it.content(), 0, it.content().length) + ", link " + it.link() + ", "
                        + endpoint(it.source(), it.port()) + ", " + it.length() + " bytes";
            case NodeInput.SendRefused it ->
                "sending to " + it.hostId() + " on link " + it.link() + " refused: "
                        + it.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + (it.lost() == 1 ? "" : ", " + it.lost() + " messages");
            case NodeInput.PeerError it ->
                "error of " + it.offender() + " for " + it.destination() + " on link " + it.link() + ": " + it.text();
            case NodeInput.SchedulingGap it ->
                String.format(Locale.ROOT, "not scheduled for %.1f ms", it.gapNanos() / 1e6);
            case NodeInput.OpenWindow it -> "clients can take " + it.percent() + " % of the window";
            case NodeInput.SetExpectedVotes it -> "set expected votes to " + it.expectedVotes();
            case NodeInput.SetVotes it -> "set votes of " + it.nodeId() + " to " + it.votes();
            case NodeInput.UnregisterQuorumDevice _ -> "unregister the quorum device";
            case NodeInput.Kill it -> "kill " + it.nodeId() + ": " + it.reason();
            case NodeInput.ShutDownByRequest it -> it.force() ? "shut down by request, forced" : "shut down by request";
            case NodeInput.Reload _ -> "reload";
            case NodeInput.SetCmap it -> "set " + it.key() + " " + it.value();
            case NodeInput.DeleteCmap it -> "delete " + it.key();
            case NodeInput.CpgJoin it -> "client " + it.client() + " joins a group, pid " + it.pid();
            case NodeInput.CpgLeave it -> "client " + it.client() + " leaves its group";
            case NodeInput.CpgSend it -> "client " + it.client() + " sends " + it.message().length + " bytes";
            case NodeInput.CpgDisconnect it -> "client " + it.client() + " disconnects";
            case NodeInput.ClientOpened it -> client(it.client()) + " connects";
            case NodeInput.ClientRequest it ->
                client(it.client()) + " requests function " + it.id() + ", " + it.message().length + " bytes";
            case NodeInput.ClientClosed it -> client(it.client()) + " disconnects";
        };
    }

    private static String endpoint(IpAddress address, int port) {
        return (address.isV6() ? "[" + address + "]" : address.toString()) + ":" + port;
    }

    private static String client(LocalClient client) {
        return client.service().shortName() + " client " + client.number();
    }
}
