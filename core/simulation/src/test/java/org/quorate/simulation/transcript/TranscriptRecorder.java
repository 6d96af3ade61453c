package org.quorate.simulation.transcript;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.services.cpg.CpgMember;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.totem.ConfigurationChange;

/**
 * Writes the trace of a run with times in ms: every Totem packet, configuration, message and quorum decision, and the
 * requested log lines. Repetitions are only counted: tokens that equal the last one of their ring, and joins and merge
 * detects that equal the last one of their node.
 */
final class TranscriptRecorder implements ScenarioRun.StepListener {
    private static final Set<String> REPEATED = Set.of("memb_join", "memb_merge_detect");

    private final long fromNanos;
    private final boolean everything;
    private final Map<LogSubsystem, Level> logs;
    private final List<String> lines = new ArrayList<>();
    private @Nullable SimulatedCluster cluster;
    private final Map<RingId, TotemPacketFormatter.Token> lastTokens = new HashMap<>();
    private final Map<String, String> lastSaid = new HashMap<>();
    private final Map<String, Integer> withoutNews = new TreeMap<>();

    /**
     * Creates a recorder.
     *
     * @param fromNanos earlier events are omitted
     * @param everything whether repetitions are printed too
     * @param logs the lowest level to print for each of these subsystems; all others print notices and above
     */
    TranscriptRecorder(long fromNanos, boolean everything, Map<LogSubsystem, Level> logs) {
        this.fromNanos = fromNanos;
        this.everything = everything;
        this.logs = logs;
    }

    List<String> lines() {
        printCounted();
        return lines;
    }

    private long now() {
        return cluster == null ? 0 : cluster.nowNanos();
    }

    private void print(String who, String what) {
        if (now() < fromNanos) {
            return;
        }
        printCounted();
        lines.add(String.format(Locale.ROOT, "%10.3f %s %s", now() / 1e6, who, what));
    }

    private void print(SimulatedNode node, String what) {
        print("n" + node.nodeId(), what);
    }

    private void printCounted() {
        if (!withoutNews.isEmpty()) {
            lines.add(withoutNews.entrySet().stream()
                    .map(entry -> entry.getValue() + " " + entry.getKey())
                    .collect(Collectors.joining(", ", "           (without news: ", ")")));
            withoutNews.clear();
        }
    }

    @Override
    public void onCluster(SimulatedCluster started) {
        cluster = started;
    }

    @Override
    public void onStep(ScenarioStep step) {
        print("==", step.action().text());
    }

    @Override
    public void onNote(int nodeId, String text) {
        print("n" + nodeId, "note " + text);
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return level.compareTo(logs.getOrDefault(subsystem, Level.NOTICE)) <= 0;
    }

    @Override
    public void onLog(SimulatedNode node, LogEvent event) {
        if (isLogEnabled(event.subsystem(), event.level())) {
            print(
                    node,
                    "log " + event.subsystem() + " " + event.level().name().toLowerCase(Locale.ROOT) + " "
                            + event.text());
        }
    }

    @Override
    public void onStart(SimulatedNode node) {
        print(node, "starts");
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        print(node, "ends by itself with status " + status + " at " + where);
    }

    @Override
    public void onGone(SimulatedNode node) {
        print(node, "is gone");
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        switch (event) {
            case NodeEvent.QuorumChanged quorum ->
                print(
                        node,
                        (quorum.quorate() ? "quorate" : "not quorate") + " in ring " + quorum.ringId() + " with "
                                + quorum.members());
            case NodeEvent.Synchronized synchronization ->
                print(node, "synchronized in ring " + synchronization.ringId());
            case NodeEvent.ReachabilityChanged reachability ->
                print(node, (reachability.reachable() ? "reaches " : "does not reach ") + reachability.nodeId());
            case NodeEvent.RingFormed _, NodeEvent.VotesCounted _, NodeEvent.LinkChanged _ -> {
                // The configuration change, the quorum decision and the reachability already show these events.
            }
        }
    }

    @Override
    public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
        TotemPacketFormatter.Token token = TotemPacketFormatter.tokenOf(packet, offset, length);
        String text = TotemPacketFormatter.of(packet, offset, length);
        String word = text.substring(0, text.indexOf(' '));
        boolean isNews = token != null
                ? !token.equals(lastTokens.put(token.ring(), token))
                : !REPEATED.contains(word) || !text.equals(lastSaid.put(node.nodeId() + word, text));
        if (isNews || everything) {
            print(node, "> " + text);
        } else if (now() >= fromNanos) {
            withoutNews.merge(word, 1, Integer::sum);
        }
    }

    @Override
    public void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {
        print(node, "delivers " + change);
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        print(node, "client " + client + " gets " + length + " bytes of " + senderNodeId + "/" + pid);
    }

    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        print(
                node,
                "client " + client + " sees members " + names(change.members()) + " left " + names(change.left())
                        + " joined " + names(change.joined()));
    }

    private static List<String> names(List<CpgMember> members) {
        return members.stream()
                .map(member -> member.nodeId() + "/" + member.pid())
                .toList();
    }
}
