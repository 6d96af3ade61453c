package org.quorate.cli.simulate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.clusterfs.tree.GuestConfigPath;
import org.quorate.simulation.ConfFileClusterBuilder;
import org.quorate.simulation.InvalidSimulationConfigException;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.HaSimulation;
import org.quorate.simulation.ha.ModelService;
import org.quorate.simulation.scenario.DifferentialRun;
import org.quorate.simulation.scenario.FaultProfile;
import org.quorate.simulation.scenario.RandomHaScenario;
import org.quorate.simulation.scenario.RandomScenario;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioCheckFailure;
import org.quorate.simulation.scenario.ScenarioKeywords;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSetup;
import org.quorate.simulation.scenario.ScenarioSyntaxException;
import org.quorate.simulation.scenario.TrafficProfile;
import org.quorate.simulation.timeline.SimulationTimeline;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate simulate}: simulates faults in a cluster in virtual time, without touching anything real. */
@Command(
        name = "simulate",
        description =
                "Simulate a cluster in virtual time, with faults from a"
                        + " script or a random seed. Shows the partitions, which of them"
                        + " had quorum, and how long no node could write. Nothing real is touched."
                        + " Exit status: 0 on success, 1 if a check in the script fails, 102 if the cluster violated an invariant.")
public final class SimulateCommand implements Callable<Integer> {
    private static final Pattern DURATION = Pattern.compile("([0-9]+)(ms|s|m|h)");
    private static final int MOST_NODES = 250;
    private static final int DEFAULT_SECONDS = 60;

    /** A failover takes minutes. */
    private static final int DEFAULT_SECONDS_WITH_HA = 600;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "The number of nodes, with default settings (default 3).")
    private @Nullable Integer nodes;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Simulate the cluster of this corosync.conf instead.")
    private @Nullable Path config;

    @Option(names = "--scenario", paramLabel = "FILE", description = "The script of faults; '-' reads it from stdin.")
    private @Nullable String scenario;

    @Option(
            names = "--faults",
            paramLabel = "PROFILE",
            description = "Inject random faults: none, network, nodes, all or files.")
    private @Nullable String faults;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The random seed (default 1). The same seed gives the same run.")
    private @Nullable Long seed;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "The virtual time to simulate, such as 90s, 10m or 1h (default 1m; with --ha 10m).")
    private @Nullable String duration;

    @Option(
            names = "--traffic",
            paramLabel = "AMOUNT",
            description = "The client traffic: none, light, mixed or full (default light; with --ha none).")
    private @Nullable String traffic;

    @Option(
            names = "--ha",
            description = "Add the HA stack, with a guest on each node and a unit on the first."
                    + " With '--faults all', its daemons fail too, and an operator acts.")
    private boolean ha;

    @Option(
            names = "--differential",
            description = "Also run the HA stack under Proxmox's policy, and check that Quorate"
                    + " interrupts nothing more and recovers no later.")
    private boolean differential;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Option(names = "--report", paramLabel = "FILE", description = "Also write the timeline as an HTML page.")
    private @Nullable Path report;

    @Option(names = "--show-scenario", description = "Print the script of the run and do not run it.")
    private boolean showScenario;

    @Override
    public Integer call() throws CommandFailure {
        ConfFileClusterBuilder operator = config == null ? null : readConfiguration(config);
        Scenario planned = plan(operator);
        if (differential && planned.setup().ha() == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--differential compares HA policies, so it needs --ha or a script with a service");
        }
        if (showScenario) {
            System.out.print(planned.text());
            return ExitCode.OK;
        }
        SimulationTimeline timeline = new SimulationTimeline(operator == null ? Map.of() : operator.names());
        ScenarioRun.ClusterSource source = operator == null ? planned.setup().plan()::build : operator::build;
        ScenarioRun run = start(planned, source, timeline);
        if (operator != null && operator.hasQuorumDevice() && !QdeviceSimulation.areConfiguredIn(run.cluster())) {
            System.err.println("quorate: the quorum device in " + config + " is not simulated: it never votes");
        }
        if (operator != null && planned.setup().ha() != null) {
            operator.names().values().stream()
                    .filter(name -> !GuestConfigPath.isValidNode(name))
                    .forEach(name -> System.err.println("quorate: HA manages no guest on node " + name
                            + ", because /etc/pve lists guests only for names of letters, digits and inner hyphens"));
        }
        new SimulationProgress(run.cluster(), planned.durationNanos(), System::nanoTime, System.err::println).start();
        long fingerprint = 0;
        String violation = "";
        boolean isDemand = false;
        String comparison = "";
        try {
            if (differential) {
                comparison = VirtualCoroutineThreads.drive(() -> compare(planned, source, run));
                fingerprint = run.cluster().fingerprint();
            } else {
                fingerprint = VirtualCoroutineThreads.drive(run::run);
            }
        } catch (ScenarioCheckFailure failed) {
            violation = String.valueOf(failed.getMessage());
            isDemand = true;
        } catch (AssertionError broken) {
            violation = String.valueOf(broken.getMessage());
        }
        timeline.end();
        show(planned, run, timeline, fingerprint, violation, isDemand);
        (json ? System.err : System.out).print(comparison);
        if (isDemand) {
            return ExitCode.ERROR;
        }
        return violation.isEmpty() ? ExitCode.OK : ExitCode.BROKEN_PROMISE;
    }

    /** Runs the scenario under both policies, and describes the result. */
    private static String compare(Scenario planned, ScenarioRun.ClusterSource source, ScenarioRun run) {
        ScenarioRun reference =
                new ScenarioRun(DifferentialRun.underProxmox(planned), source, null, new VirtualCoroutineThreads());
        DifferentialRun.Outcome outcome = new DifferentialRun(planned, run, reference).run();
        StringBuilder text = new StringBuilder();
        outcome.omitted()
                .forEach(step -> text.append("Left out, because the two runs differed by then: " + step.text() + "\n"));
        return text
                + outcome.exception()
                        .map(kind ->
                                "Quorate was more cautious than Proxmox's policy, which can run a service twice in such a schedule ("
                                        + kind + ").\n")
                        .orElse("Quorate did no more harm than Proxmox's policy, and recovered no later.\n");
    }

    /** Creates the simulated cluster. If its configuration is rejected, that is reported as an error in the script. */
    private static ScenarioRun start(Scenario planned, ScenarioRun.ClusterSource source, SimulationTimeline timeline)
            throws CommandFailure {
        try {
            return new ScenarioRun(planned, source, timeline, new VirtualCoroutineThreads());
        } catch (IllegalArgumentException refused) {
            throw new CommandFailure(String.valueOf(refused.getMessage()));
        }
    }

    private void show(
            Scenario planned,
            ScenarioRun run,
            SimulationTimeline timeline,
            long fingerprint,
            String violation,
            boolean isDemand)
            throws CommandFailure {
        String heading = heading(planned, run);
        List<ModelService> services = run.ha().map(HaSimulation::services).orElse(List.of());
        if (report != null) {
            write(report, TimelineHtml.render(timeline, run.history(), heading, violation));
        }
        if (json) {
            System.out.println(TimelineJson.render(
                    timeline, services, run.history(), planned.setup().seed(), fingerprint, violation));
            return;
        }
        System.out.println(heading);
        System.out.println();
        System.out.print(new TimelineText(timeline, services).render(run.history()));
        FileSystemSimulation files = run.files();
        if (files != null && planned.setup().files() > 0) {
            System.out.println("Files: " + files.tried() + " changes requested, "
                    + files.acknowledgements().size() + " completed.");
        }
        if (violation.isEmpty()) {
            System.out.println("All invariants held; fingerprint of the run " + Long.toHexString(fingerprint) + ".");
        } else if (isDemand) {
            System.out.println("\nA check in the script failed: " + violation);
        } else {
            System.out.println("\nAN INVARIANT WAS VIOLATED: " + violation);
            System.out.println("Please report it with this script:\n\n" + planned.text());
        }
    }

    private String heading(Scenario planned, ScenarioRun run) {
        return (config == null ? "Simulation" : "Simulation of " + config) + ": "
                + run.cluster().nodes().size() + " nodes, seed "
                + planned.setup().seed() + ", traffic "
                + planned.setup().traffic().name().toLowerCase(Locale.ROOT);
    }

    private static void write(Path file, String text) throws CommandFailure {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new CommandFailure("cannot write " + file + ": " + failed.getMessage());
        }
    }

    // The methods below decide what to simulate.

    private static ConfFileClusterBuilder readConfiguration(Path file) throws CommandFailure {
        ConfFileClusterBuilder read;
        try {
            read = ConfFileClusterBuilder.read(file.toString(), readBytes(file));
        } catch (InvalidSimulationConfigException refused) {
            throw new CommandFailure(String.valueOf(refused.getMessage()));
        }
        return read;
    }

    private Scenario plan(@Nullable ConfFileClusterBuilder operator) throws CommandFailure {
        if (config != null && nodes != null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--nodes and --config exclude each other: the file determines the number of nodes");
        }
        if (scenario != null && faults != null) {
            throw new CommandFailure(ExitCode.USAGE, "--scenario and --faults exclude each other");
        }
        ScenarioSetup setup = setup(operator);
        if (scenario == null) {
            FaultProfile profile = faults == null ? FaultProfile.NONE : choice(FaultProfile.class, "--faults", faults);
            if (operator != null && profile != FaultProfile.NONE && !hasPlainNumbers(operator)) {
                throw new CommandFailure("--faults names nodes 1 to n, but " + config + " has nodes "
                        + operator.nodeIds() + "; write a --scenario instead");
            }
            if (ha) {
                return withHa(setup, profile, nanos(duration == null ? DEFAULT_SECONDS_WITH_HA + "s" : duration));
            }
            return RandomScenario.of(setup, profile, nanos(duration == null ? DEFAULT_SECONDS + "s" : duration));
        }
        Scenario read = parse(scenario, setup, operator);
        ScenarioSetup chosen = read.setup();
        chosen = seed == null ? chosen : chosen.withSeed(seed);
        chosen = traffic == null ? chosen : chosen.withTraffic(choice(TrafficProfile.class, "--traffic", traffic));
        return new Scenario(chosen, read.steps(), duration == null ? read.durationNanos() : nanos(duration));
    }

    private static Scenario withHa(ScenarioSetup setup, FaultProfile profile, long nanos) throws CommandFailure {
        return switch (profile) {
            case NONE -> new Scenario(setup, List.of(), nanos);
            case ALL -> RandomHaScenario.of(setup, nanos);
            case NETWORK, NODES, FILES ->
                throw new CommandFailure(
                        ExitCode.USAGE, "with --ha, --faults takes none or all; write a --scenario for other faults");
        };
    }

    private static boolean hasPlainNumbers(ConfFileClusterBuilder operator) {
        List<Integer> ids = operator.nodeIds().stream().sorted().toList();
        for (int i = 0; i < ids.size(); i++) {
            if (ids.get(i) != i + 1) {
                return false;
            }
        }
        return true;
    }

    private ScenarioSetup setup(@Nullable ConfFileClusterBuilder operator) throws CommandFailure {
        ScenarioSetup setup = ScenarioSetup.DEFAULT;
        if (operator != null) {
            setup = setup.withNodes(operator.nodeIds().size()).withLinks(operator.links());
        } else if (nodes != null) {
            if (nodes < 1 || nodes > MOST_NODES) {
                throw new CommandFailure(ExitCode.USAGE, "--nodes takes 1.." + MOST_NODES + ", not " + nodes);
            }
            setup = setup.withNodes(nodes);
        }
        if (ha) {
            List<Integer> ids = operator != null
                    ? operator.nodeIds()
                    : IntStream.rangeClosed(1, setup.nodes()).boxed().toList();
            setup = setup.withHa(HaSetup.DEFAULT.withSampleServices(ids)).withTraffic(TrafficProfile.NONE);
        }
        if (traffic != null) {
            setup = setup.withTraffic(choice(TrafficProfile.class, "--traffic", traffic));
        }
        return seed == null ? setup : setup.withSeed(seed);
    }

    private static Scenario parse(String file, ScenarioSetup setup, @Nullable ConfFileClusterBuilder operator)
            throws CommandFailure {
        String text;
        if (file.equals("-")) {
            try {
                text = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException failed) {
                throw new CommandFailure("cannot read the script from stdin: " + failed.getMessage());
            }
        } else {
            text = new String(readBytes(Path.of(file)), StandardCharsets.UTF_8);
        }
        try {
            return operator == null
                    ? ScenarioParser.parse(text, setup)
                    : ScenarioParser.parse(text, setup, operator.nodeIds());
        } catch (ScenarioSyntaxException wrong) {
            throw new CommandFailure((file.equals("-") ? "stdin" : file) + ":" + wrong.line() + ":" + wrong.column()
                    + ": " + wrong.getMessage());
        }
    }

    private static byte[] readBytes(Path file) throws CommandFailure {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException missing) {
            throw new CommandFailure("there is no file " + file);
        } catch (IOException failed) {
            throw new CommandFailure("cannot read " + file + ": " + failed.getMessage());
        }
    }

    private static long nanos(String text) throws CommandFailure {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches() || matcher.group(1).length() > 9) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--duration takes a time such as 90s, 10m or 1h, not '" + text + "'");
        }
        long unit = switch (matcher.group(2)) {
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            default -> 3_600_000_000_000L;
        };
        return Long.parseLong(matcher.group(1)) * unit;
    }

    private static <E extends Enum<E>> E choice(Class<E> type, String option, String word) throws CommandFailure {
        return ScenarioKeywords.find(type, word)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        option + " takes one of " + ScenarioKeywords.all(type) + ", not '" + word + "'"));
    }
}
