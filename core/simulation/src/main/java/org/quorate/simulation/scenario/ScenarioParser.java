package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.MalformedPacketKind;
import org.quorate.simulation.SimulatedDisk;
import org.quorate.simulation.scenario.ScenarioLineReader.NodeNumbers;

/**
 * Parses a script: first the lines that describe the cluster, then lines of the form {@code at TIME ACTION}. {@code #}
 * begins a comment. docs/internals/simulation.md lists all lines.
 */
public final class ScenarioParser {
    private static final int MAX_LINK = 7;
    private static final int MAX_NODES = 250;
    private static final int MAX_WORKERS = 9;
    /** How long a run continues after its last step, unless the script sets a duration. */
    private static final long AFTERMATH_NANOS = 30_000_000_000L;

    private static final List<String> ACTIONS = List.of(
            "partition",
            "heal",
            "cut",
            "join",
            "calm",
            "loss",
            "bursts",
            "latency",
            "duplicate",
            "reorder",
            "corrupt",
            "mtu",
            "kill",
            "crash",
            "killall",
            "announce",
            "start",
            "leave",
            "pause",
            "resume",
            "ifdown",
            "ifup",
            "reject",
            "slow",
            "drift",
            "disk",
            "client",
            "files",
            "expect",
            "rekey",
            "traffic",
            "check",
            "capture",
            "replay",
            "impostor",
            "device",
            "qnetd",
            "repair");

    private final @Nullable List<Integer> given;
    private ScenarioSetup setup;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private long durationNanos = -1;
    private long lastNanos;

    private ScenarioParser(ScenarioSetup setup, @Nullable List<Integer> given) {
        this.setup = setup;
        this.given = given;
    }

    /** Parses a script. If it does not describe its cluster, the cluster has three nodes with default settings. */
    public static Scenario parse(String script) throws ScenarioSyntaxException {
        return parse(script, ScenarioSetup.DEFAULT);
    }

    /** Parses a script like {@link #parse(String)}, starting from a setup that the script may change. */
    public static Scenario parse(String script, ScenarioSetup setup) throws ScenarioSyntaxException {
        return new ScenarioParser(setup, null).read(script);
    }

    /**
     * Parses a script for a cluster whose configuration is given. Besides its steps, the script may only choose the
     * seed, the traffic, the file systems, the HA stack and the duration.
     *
     * @param nodeIds the node ids of the configuration
     */
    public static Scenario parse(String script, ScenarioSetup setup, List<Integer> nodeIds)
            throws ScenarioSyntaxException {
        return new ScenarioParser(setup, List.copyOf(nodeIds)).read(script);
    }

    private Scenario read(String script) throws ScenarioSyntaxException {
        int number = 0;
        for (String text : script.split("\n", -1)) {
            ScenarioLineReader line = new ScenarioLineReader(++number, text);
            if (!line.isAtEnd()) {
                readLine(line);
                line.expectEnd();
            }
        }
        return new Scenario(setup, steps, durationNanos >= 0 ? durationNanos : lastNanos + AFTERMATH_NANOS);
    }

    private void readLine(ScenarioLineReader line) throws ScenarioSyntaxException {
        if (line.accept("at")) {
            long at = line.duration("a time");
            steps.add(new ScenarioStep(at, action(line)));
            lastNanos = Math.max(lastNanos, at);
        } else if (line.accept("duration")) {
            durationNanos = line.duration("a duration");
        } else if (line.accept("seed")) {
            setup = setup.withSeed(line.seed());
        } else if (line.accept("traffic")) {
            setup = setup.withTraffic(line.choice(TrafficProfile.class, "an amount of traffic"));
        } else if (line.accept("files")) {
            setup = setup.withFiles(line.number("a number of workers", 0, MAX_WORKERS))
                    .withMajorityWrites(line.accept("majority"));
        } else if (line.peek().equals("ha") || line.peek().equals("service")) {
            setup = setup.withHa(HaScenarioSyntax.readSetup(line, setup.ha(), nodes()));
        } else {
            readClusterLine(line);
        }
    }

    private void readClusterLine(ScenarioLineReader line) throws ScenarioSyntaxException {
        String word = line.peek();
        if (!List.of("nodes", "links", "crypto", "totem", "quorum", "votes", "nodelist")
                .contains(word)) {
            throw line.error(
                    "expected 'at', 'duration', 'seed', 'traffic', 'files', 'ha', 'service', 'nodes', 'links', 'crypto',"
                            + " 'totem', 'quorum', 'votes' or 'nodelist', found '" + word + "'");
        }
        if (given != null) {
            throw line.error(
                    "the configuration file already defines this; remove the line, or run without a configuration file");
        }
        if (!steps.isEmpty()) {
            throw line.error("'" + word + "' describes the cluster and has to come before the first 'at'");
        }
        line.expect(word);
        setup = switch (word) {
            case "nodes" -> setup.withNodes(line.number("a number of nodes", 1, MAX_NODES));
            case "links" -> setup.withLinks(line.number("a number of links", 1, MAX_LINK + 1));
            case "crypto" -> setup.withCrypto(line.word("a cipher") + " " + line.word("a hash"));
            case "totem" -> setup.withTotem(setting(line));
            case "quorum" -> setup.withQuorum(setting(line));
            case "nodelist" -> nodeList(line);
            default -> setup.withVotes(line.node(nodes()), line.number("a number of votes", 0, 255));
        };
    }

    private ScenarioSetup nodeList(ScenarioLineReader line) throws ScenarioSyntaxException {
        List<Integer> listed = line.nodes(nodes());
        line.expect("of");
        return setup.withNodeList(listed, line.nodes(new NodeNumbers(listed)));
    }

    private static String setting(ScenarioLineReader line) throws ScenarioSyntaxException {
        if (!line.peek().endsWith(":")) {
            throw line.error("expected a setting in corosync.conf syntax, such as 'token: 1000'");
        }
        return line.rest();
    }

    private NodeNumbers nodes() {
        return new NodeNumbers(
                given != null
                        ? given
                        : IntStream.rangeClosed(1, setup.nodes()).boxed().toList());
    }

    private ScenarioAction action(ScenarioLineReader line) throws ScenarioSyntaxException {
        String verb = line.peek();
        for (ScenarioAction.NodeVerb of : ScenarioAction.NodeVerb.values()) {
            if (line.accept(of.word())) {
                return new ScenarioAction.NodeAction(of, line.node(nodes()));
            }
        }
        if (HaScenarioSyntax.ACTIONS.contains(verb)) {
            return HaScenarioSyntax.readAction(line, setup.ha(), nodes());
        }
        if (!ACTIONS.contains(verb)) {
            throw line.error("expected an action, one of " + String.join(", ", ACTIONS)
                    + (setup.ha() == null ? "" : ", " + String.join(", ", HaScenarioSyntax.ACTIONS))
                    + (verb.isEmpty() ? "" : ", found '" + verb + "'"));
        }
        line.expect(verb);
        return switch (verb) {
            case "partition" -> new ScenarioAction.Partition(line.groups(nodes()));
            case "heal" -> new ScenarioAction.Heal();
            case "cut" -> new ScenarioAction.Cut(true, paths(line));
            case "join" -> new ScenarioAction.Cut(false, paths(line));
            case "calm" -> new ScenarioAction.ClearPathFaults(paths(line));
            case "repair" -> new ScenarioAction.Repair();
            case "replay" -> new ScenarioAction.Replay();
            case "traffic" ->
                new ScenarioAction.ChangeTraffic(line.choice(TrafficProfile.class, "an amount of traffic"));
            case "capture" -> {
                line.expect("for");
                yield new ScenarioAction.Capture(line.duration("a time"));
            }
            case "device" -> QdeviceScenarioActions.readOfDevice(line, nodes());
            case "qnetd" -> QdeviceScenarioActions.readOfServer(line, nodes());
            case "reject" -> reject(line);
            case "check" -> new ScenarioAction.Check(condition(line));
            case "slow", "drift", "disk", "client", "files", "expect", "rekey", "impostor" -> machineAction(verb, line);
            default -> pathAction(verb, line);
        };
    }

    private ScenarioAction reject(ScenarioLineReader line) throws ScenarioSyntaxException {
        int node = line.node(nodes());
        line.expect("for");
        long nanos = line.duration("a time");
        boolean outgoing = line.accept("both");
        if (outgoing) {
            line.expect("ways");
        }
        return new ScenarioAction.Reject(node, nanos, outgoing);
    }

    private ScenarioAction pathAction(String verb, ScenarioLineReader line) throws ScenarioSyntaxException {
        return switch (verb) {
            case "loss" -> new ScenarioAction.Loss(line.percent(), paths(line));
            case "bursts" -> {
                double probability = line.percent();
                line.expect("of");
                yield new ScenarioAction.Bursts(
                        probability, line.number("a number of datagrams", 1, 100_000), paths(line));
            }
            case "latency" -> {
                long[] both = line.durationWithJitter("a latency");
                yield new ScenarioAction.Latency(both[0], both[1], paths(line));
            }
            case "duplicate" -> new ScenarioAction.Duplication(line.percent(), paths(line));
            case "reorder" -> {
                double probability = line.percent();
                line.expect("by");
                yield new ScenarioAction.Reordering(probability, line.duration("a time"), paths(line));
            }
            case "corrupt" -> new ScenarioAction.Corruption(line.percent(), paths(line));
            default -> {
                int bytes = line.number("an MTU", 576, 65535);
                line.expect("on");
                line.expect("link");
                yield new ScenarioAction.Mtu(bytes, line.number("a link", 0, MAX_LINK));
            }
        };
    }

    private ScenarioAction machineAction(String verb, ScenarioLineReader line) throws ScenarioSyntaxException {
        return switch (verb) {
            case "slow" -> {
                int node = line.node(nodes());
                line.expect("by");
                yield new ScenarioAction.SlowCpu(node, line.duration("a time"));
            }
            case "drift" -> {
                int node = line.node(nodes());
                line.expect("by");
                yield new ScenarioAction.ClockDrift(node, line.ppm());
            }
            case "disk" -> diskAction(line);
            case "rekey" -> {
                line.expect("on");
                yield new ScenarioAction.Rekey(line.node(nodes()));
            }
            case "impostor" -> {
                int node = line.node(nodes());
                line.expect("sends");
                line.expect("false");
                yield new ScenarioAction.Impersonate(node, line.choice(MalformedPacketKind.class, "what it sends"));
            }
            case "files" ->
                new ScenarioAction.FileSystemAction(
                        line.node(nodes()),
                        line.choice(ScenarioAction.FilesVerb.class, "what happens to the file system"));
            case "client" -> {
                int client = line.number("a client", 1, 9);
                line.expect("of");
                yield new ScenarioAction.ClientAction(
                        line.node(nodes()),
                        client,
                        line.choice(ScenarioAction.ClientVerb.class, "what the client does"));
            }
            default -> {
                int votes = line.number("a number of votes", 1, 65535);
                line.expect("on");
                yield new ScenarioAction.ExpectedVotes(votes, line.node(nodes()));
            }
        };
    }

    private ScenarioAssertion condition(ScenarioLineReader line) throws ScenarioSyntaxException {
        if (line.accept("together")) {
            return new ScenarioAssertion.Together(line.nodes(nodes()));
        }
        if (line.accept("quorate")) {
            return new ScenarioAssertion.Quorate(true, line.nodes(nodes()));
        }
        if (line.accept("not")) {
            line.expect("quorate");
            return new ScenarioAssertion.Quorate(false, line.nodes(nodes()));
        }
        if (line.accept("unchanged")) {
            line.expect("since");
            long since = line.duration("a time");
            return new ScenarioAssertion.Unchanged(since, line.accept("on") ? line.nodes(nodes()) : nodes().ids());
        }
        if (line.accept("silent")) {
            int silent = line.node(nodes());
            line.expect("named");
            line.expect("on");
            return new ScenarioAssertion.ReportedUnresponsive(silent, line.node(nodes()));
        }
        if (line.peek().equals("service") || line.peek().equals("resets")) {
            return HaScenarioSyntax.readCondition(line, setup.ha(), nodes());
        }
        if (line.peek().startsWith("stats.")) {
            String key = line.word("a counter");
            line.expect("of");
            int node = line.node(nodes());
            line.expect("above");
            return new ScenarioAssertion.CounterAbove(key, node, line.number("a count", 0, Integer.MAX_VALUE));
        }
        throw line.error(
                "expected a condition, one of together, quorate, not quorate, unchanged since, silent, stats.NAME"
                        + (setup.ha() == null ? "" : ", service, resets")
                        + (line.isAtEnd() ? "" : ", found '" + line.peek() + "'"));
    }

    private ScenarioAction diskAction(ScenarioLineReader line) throws ScenarioSyntaxException {
        int node = line.node(nodes());
        if (line.accept("sound")) {
            return new ScenarioAction.DiskFault(node, SimulatedDisk.Fault.NONE);
        }
        String word = line.peek().toUpperCase(Locale.ROOT);
        for (SimulatedDisk.Fault fault : SimulatedDisk.Fault.values()) {
            if (fault != SimulatedDisk.Fault.NONE && fault.name().equals(word)) {
                line.word("a fault");
                return new ScenarioAction.DiskFault(node, fault);
            }
        }
        for (ScenarioAction.DiskVerb change : ScenarioAction.DiskVerb.values()) {
            if (change.name().equals(word)) {
                line.word("a change");
                return new ScenarioAction.DiskChange(node, change);
            }
        }
        throw line.error(
                "expected what happens to the disk, one of failing, losing, tearing, sound, lost, backup, restored"
                        + (line.isAtEnd() ? "" : ", found '" + line.peek() + "'"));
    }

    private NetworkPathSelector paths(ScenarioLineReader line) throws ScenarioSyntaxException {
        return NetworkPathSelector.read(line, nodes());
    }
}
