package org.quorate.cli.rolling;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.DoctorInspector;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommands that show the plan of a rolling operation, and start it. */
abstract class RollingStartCommand extends RollingCommand.Subcommand {
    private static final String STOP_GUESTS = "Let the reboot shut down running guests that HA does not manage.";

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NODE",
            description = "The nodes, in this order. Default: all, and this one last.")
    private @Nullable List<String> nodes;

    @Option(
            names = "--before",
            paramLabel = "HOOK",
            description = "A shell command that each node runs when its HA services have moved away.")
    private String before = "";

    @Option(
            names = "--after",
            paramLabel = "HOOK",
            description = "A shell command that each node runs when it is verified, before its HA services move back.")
    private String after = "";

    @Option(
            names = "--check",
            paramLabel = "HOOK",
            description =
                    "A shell command that succeeds only while replicated storage such as DRBD is in sync. Each node waits for it before and after its turn.")
    private String check = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Pause if a step takes longer; from 60 to 86400. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 1800;

    @Option(
            names = "--ignore-preflight",
            description = "Move HA services even if 'ha-manager preflight' doubts that they can start.")
    private boolean ignoresPreflight;

    @Option(
            names = "--allow-degraded",
            description =
                    "Neither require nor await that Ceph's data has all its copies. Only a reboot then needs Ceph's ok-to-stop.")
    private boolean allowsDegraded;

    @Option(names = "--dry-run", description = "Only run the checks and show the plan.")
    private boolean isDryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    @Option(names = "--no-wait", description = NO_WAIT)
    private boolean returnsAtOnce;

    int start(List<String> command, boolean reboots, boolean stopsGuests) throws IOException, CommandFailure {
        RollingPlan request;
        RollingDetails details;
        try {
            details = RollingDetails.of(check, drains(), allowsDegraded);
            request = new RollingPlan(
                    chosenNodes(), command, reboots, before, after, stopsGuests, ignoresPreflight, timeoutSeconds);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
        RollingOperation operation = operation();
        console.warn("Checking all nodes ...");
        RollingOperation.Preview preview =
                operation.preview(request, details, new DoctorInspector(new NodeFactsCollector(NodePaths.machine())));
        console.print(RollingFormatter.plan(preview));
        if (isDryRun) {
            console.print("Dry run: nothing was changed.");
            return ExitCode.OK;
        }
        if (!isConfirmed && !(WatchOption.isTerminal(0) && WatchOption.isTerminal())) {
            throw new CommandFailure(
                    ExitCode.NEEDS_CONSENT,
                    "there is no terminal for a confirmation, so nothing was changed; pass --yes");
        }
        if (!isConfirmed && !console.confirms("Start (yes/no)? ")) {
            throw new CommandFailure("nothing was changed; answer 'yes', or pass --yes");
        }
        return show(operation.start(preview), !returnsAtOnce);
    }

    boolean drains() {
        return false;
    }

    /** An empty variable in a script must not select all nodes. */
    private List<String> chosenNodes() throws CommandFailure {
        if (nodes != null && (nodes.isEmpty() || nodes.contains(""))) {
            throw new CommandFailure(ExitCode.USAGE, "--nodes has an empty name");
        }
        return nodes == null ? List.of() : nodes;
    }

    @Command(name = "restart", description = "Restart corosync, pmxcfs, quorate-api and the HA manager on each node.")
    static final class Restart extends RollingStartCommand {
        @Option(names = "--drain", description = "Move the HA services away, although they could keep running.")
        private boolean drains;

        @Override
        boolean drains() {
            return drains;
        }

        @Override
        int run() throws IOException, CommandFailure {
            return start(List.of(), false, false);
        }
    }

    @Command(name = "reboot", description = "Reboot each node.")
    static final class Reboot extends RollingStartCommand {
        @Option(names = "--stop-guests", description = STOP_GUESTS)
        private boolean stopsGuests;

        @Override
        int run() throws IOException, CommandFailure {
            return start(List.of(), true, stopsGuests);
        }
    }

    @Command(
            name = "run",
            showEndOfOptionsDelimiterInUsageHelp = true,
            description = "Run a command, such as an upgrade, on each node.")
    static final class Run extends RollingStartCommand {
        @Spec
        private @Nullable CommandSpec spec;

        @Parameters(
                arity = "1..*",
                paramLabel = "COMMAND",
                description = "A program and its arguments. It runs as root in /, without a shell and without input.")
        private List<String> command = new ArrayList<>();

        @Option(names = "--reboot", description = "Reboot each node after its command has succeeded.")
        private boolean reboots;

        @Option(names = "--stop-guests", description = STOP_GUESTS)
        private boolean stopsGuests;

        @Override
        int run() throws IOException, CommandFailure {
            // Otherwise, the --yes or --dry-run that is meant for the program would be taken from it.
            List<String> words =
                    requireNonNull(spec).commandLine().getParseResult().originalArgs();
            if (!words.subList(words.size() - command.size(), words.size()).equals(command)) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "an option follows the program's name; write 'quorate rolling run [OPTION...] -- COMMAND...'");
            }
            if (command.getFirst().isBlank()) {
                throw new CommandFailure(ExitCode.USAGE, "the program's name is empty");
            }
            if (stopsGuests && !reboots) {
                throw new CommandFailure(ExitCode.USAGE, "--stop-guests needs --reboot");
            }
            return start(command, reboots, stopsGuests);
        }
    }
}
