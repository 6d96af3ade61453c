package org.quorate.cli.ha;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.pvecm.TerminalConsole;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.cli.selection.HostClusterDetector;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.ha.daemons.linux.ForecastLoads;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.Machine;
import org.quorate.management.OperationException;
import org.quorate.management.ha.HaHost;
import org.quorate.management.linux.LinuxHaAgents;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxPmxcfsControl;
import org.quorate.management.linux.PmxcfsClusterLogWriter;
import org.quorate.posix.process.UnixAccounts;

/** Selects the cluster that {@code ha-manager} acts on: the machine's own, or a local cluster of {@code quorate up}. */
public final class HaTarget {
    private final LocalClusterOption local = new LocalClusterOption();
    private @Nullable Integer node;
    private boolean isShutdown;
    private @Nullable DiagnosisTargetOptions diagnosis;

    private HaTarget() {}

    /** Runs a command line on this machine, and returns its exit status. */
    public static int runHere(List<String> line) {
        HaTarget target = new HaTarget();
        TerminalConsole console = new TerminalConsole(false);
        try {
            List<String> command = target.takeOptions(line);
            target.isShutdown = HaSubcommand.of(command).equals(Optional.of(HaSubcommand.SHUTDOWN));
            return new HaCommandLine(
                            () -> target.open(console),
                            target::collect,
                            console,
                            WatchOption.isTerminal(0) && WatchOption.isTerminal(2))
                    .run(command);
        } catch (OperationException e) {
            console.warn(e.text());
            return HaCommandLine.FAILED;
        }
    }

    /** Reads the options before the command. After it, {@code --node} is an abbreviation of {@code --nodes}. */
    private List<String> takeOptions(List<String> line) throws OperationException {
        List<String> rest = line;
        while (!rest.isEmpty() && rest.getFirst().matches("(?s)--(node|dir)(=.*)?")) {
            String[] parts = rest.getFirst().split("=", 2);
            if (parts.length == 1 && rest.size() == 1) {
                throw new OperationException("Option " + parts[0] + " requires an argument");
            }
            String value = parts.length == 2 ? parts[1] : rest.get(1);
            rest = rest.subList(parts.length == 2 ? 1 : 2, rest.size());
            if (parts[0].equals("--dir")) {
                local.choose(Path.of(value));
            } else if (value.matches("[0-9]{1,9}")) {
                node = Integer.valueOf(value);
            } else {
                throw new OperationException(
                        "--node takes the number of a node of the local test cluster, not '" + value + "'");
            }
        }
        return rest;
    }

    private ClusterFacts collect(long timeoutSeconds) throws OperationException {
        if (diagnosis == null) {
            diagnosis = new DiagnosisTargetOptions(local, node);
        }
        try {
            return diagnosis
                    .survey()
                    .take(
                            diagnosis.nextBudget(),
                            PatienceOption.of(timeoutSeconds).begin());
        } catch (CommandFailure failure) {
            throw new OperationException(String.valueOf(failure.getMessage()));
        }
    }

    private HaCommandLine.Node open(TerminalConsole console) throws IOException {
        try {
            if (node != null || local.isChosen() || (!HostClusterDetector.here().exists() && local.isRunning())) {
                if (isShutdown) {
                    throw new OperationException(
                            "a local cluster has no machines; end it with " + local.command("down"));
                }
                LocalClusterDaemon daemon =
                        node == null ? local.firstRunning() : LocalClusterOption.node(local.cluster(), node);
                HaHost host = hostOf(daemon);
                host.pmxcfs().warnIfStale(console::warn);
                return new HaCommandLine.Node(host, _ -> LoadFigures.NONE);
            }
        } catch (CommandFailure failure) {
            throw new OperationException(String.valueOf(failure.getMessage()));
        }
        if (UnixAccounts.effectiveUser() != 0) {
            throw new OperationException("please run as root");
        }
        LinuxManagedHost.INSTANCE.pmxcfs().warnIfStale(console::warn);
        // A node of a cluster shuts down also while pmxcfs is down. Any other machine must stay on.
        if (!isShutdown || !HostClusterDetector.here().exists()) {
            LinuxManagedHost.INSTANCE.etcPve().requireMount();
        }
        HaHost host = HaHost.of(LinuxManagedHost.INSTANCE);
        return new HaCommandLine.Node(host, new ForecastLoads(LinuxManagedHost.INSTANCE.name(), host.files()));
    }

    /** A local cluster emulates its watchdogs, so it needs no device. */
    private HaHost hostOf(LocalClusterDaemon daemon) throws OperationException {
        if (!daemon.files().isReady()) {
            throw new OperationException("the cluster file system of " + daemon.name() + " is not running; "
                    + (daemon.files().wasStarted()
                            ? "start the node with " + local.command("start " + daemon.id())
                            : "create the local cluster with " + local.command("up --ha")));
        }
        return new HaHost(
                daemon.files().clusterFileSystem(),
                new LinuxPmxcfsControl(daemon.files().socket()),
                LinuxManagedHost.INSTANCE.time(),
                ZoneId.systemDefault(),
                new PmxcfsClusterLogWriter(daemon.clientSockets().toString()),
                Optional::empty,
                () -> ringOf(daemon),
                new LinuxHaAgents(),
                (_, _) -> Optional.empty(),
                (_, _) -> false,
                (_, _) -> List.of(),
                Machine.PLAIN::bootId,
                HaHost.Power.NONE,
                HaHost.Guard.NONE);
    }

    private static List<Integer> ringOf(LocalClusterDaemon daemon) throws OperationException {
        try (Cluster cluster =
                Cluster.connect(daemon.clientSockets(), ConnectOptions.DEFAULT.withReconnect(ReconnectPolicy.NEVER))) {
            return cluster.quorum().nodes();
        } catch (ClusterException e) {
            throw new OperationException("corosync: " + e.getMessage());
        }
    }
}
