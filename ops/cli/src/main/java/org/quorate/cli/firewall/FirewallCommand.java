package org.quorate.cli.firewall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.report.FirewallOutputFormatter;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.audit.ConfigurationAudit;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.management.OperationException;
import org.quorate.management.firewall.FirewallAllowList;
import org.quorate.management.firewall.FirewallDialect;
import org.quorate.management.firewall.FirewallRollbackTimer;
import org.quorate.management.firewall.LeasePort;
import org.quorate.management.firewall.LoadedFirewallRules;
import org.quorate.management.firewall.PacketFilter;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.linux.LinuxManagedHost;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate firewall}. */
@Command(
        name = "firewall",
        description = "Print firewall rules that allow only the cluster's addresses"
                + " to reach its ports, or apply, check or remove them.",
        footer = {
            "",
            "The rules block a joining node. Before 'pvecm add',"
                    + " apply them on every node with --allow and the new node's addresses."
        })
public final class FirewallCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 3600;

    /** The actions, of which at most one may be given. */
    static final class ActionOptions {
        @Option(
                names = "--apply",
                description = "Load the rules. They are rolled back unless you confirm them in time.")
        private boolean apply;

        @Option(names = "--confirm", description = "Keep the rules that --apply has loaded.")
        private boolean confirm;

        @Option(
                names = "--check",
                description = "Check the loaded rules. Exit status: 0 if they are up to"
                        + " date and all links are up, 100 if not, 1 or 124 if unknown.")
        private boolean check;

        @Option(names = "--remove", description = "Remove the rules that this command has loaded.")
        private boolean remove;
    }

    @ArgGroup
    private ActionOptions act = new ActionOptions();

    @Option(
            names = "--format",
            paramLabel = "FILTER",
            description = "nftables, iptables or ebtables. Default:"
                    + " the one that already has this command's rules, otherwise nftables.")
    private @Nullable String format;

    @Mixin
    private final FirewallScopeOptions scope = new FirewallScopeOptions();

    @Option(
            names = "--revert-after",
            paramLabel = "SECONDS",
            description = "How long --apply waits for the confirmation, 1 to 3600 (default ${DEFAULT-VALUE}).")
    private int seconds = 60;

    @Option(names = "--yes", description = "Do not ask for confirmation. After --apply, --confirm is still needed.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what --apply or --remove would do.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print the rules, or the result of --check, as one JSON object.")
    private boolean json;

    @Mixin
    private final DaemonTargetOptions target = new DaemonTargetOptions();

    @Override
    public Integer call() throws CommandFailure {
        if ((json && (act.apply || act.confirm || act.remove)) || (dryRun && act.confirm)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--json is for the rules and for --check; --dry-run is for --apply and --remove");
        }
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--revert-after must be 1 to " + MAX_SECONDS + " seconds, not " + seconds);
        }
        try {
            if (act.check) {
                return check();
            }
            if (act.apply) {
                apply();
            } else if (act.confirm) {
                requireRoot();
                FirewallApplyDialog.confirm(FirewallRollbackTimer.pending()
                        .orElseThrow(() -> new OperationException(
                                "no rules are waiting for confirmation: they were already confirmed or rolled back;"
                                        + " 'quorate firewall --check' shows what is loaded")));
            } else if (act.remove) {
                remove();
            } else {
                FirewallAllowList rules = scope.allowList(scope.clusters());
                System.out.print(
                        json
                                ? FirewallOutputFormatter.json(named(), rules) + '\n'
                                : FirewallOutputFormatter.script(named(), rules));
            }
            return ExitCode.OK;
        } catch (IOException failed) {
            throw new CommandFailure(OperationException.of(failed).text());
        }
    }

    private FirewallDialect named() throws CommandFailure {
        String name = Objects.requireNonNullElse(format, "nftables");
        return FirewallDialect.ALL.stream()
                .filter(dialect -> dialect.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        "--format takes nftables, iptables or ebtables, not '" + TextFormatting.printable(name) + "'"));
    }

    private static List<PacketFilter> inUse() throws IOException {
        return PacketFilter.inUse(line -> System.err.println("quorate: " + line));
    }

    private PacketFilter chosen(List<PacketFilter> inUse) throws CommandFailure {
        return format == null && !inUse.isEmpty() ? inUse.getFirst() : new PacketFilter(named());
    }

    private static List<String> others(List<PacketFilter> inUse, PacketFilter chosen) {
        return inUse.stream()
                .filter(filter -> !filter.equals(chosen))
                .map(filter -> filter.dialect().name())
                .map(name ->
                        name + " also has rules from this command; remove them with '--remove --format " + name + "'")
                .toList();
    }

    private void apply() throws CommandFailure, IOException {
        List<ConfigurationAudit> clusters = scope.clusters();
        FirewallAllowList rules = scope.allowList(clusters);
        if (isRoot()) {
            requireHaUndisturbed(rules);
        }
        if (dryRun) {
            new FirewallApplyDialog(chosen(isRoot() ? inUse() : List.of()), rules, seconds).printPlan();
            return;
        }
        requireConsent();
        requireRoot();
        List<PacketFilter> inUse = inUse();
        PacketFilter filter = chosen(inUse);
        if (!others(inUse, filter).isEmpty()) {
            throw new CommandFailure(others(inUse, filter).getFirst());
        }
        FirewallApplyDialog trial = new FirewallApplyDialog(filter, rules, seconds);
        trial.printPlan();
        filter.loaded()
                .ifPresent(loaded -> loaded.allowList()
                        .differencesTo(rules)
                        .forEach(difference -> System.out.println("Currently, " + difference + '.')));
        trial.run(
                scope.guardsRing() ? target : null,
                PeerReachability.noticeTime(clusters.getFirst().cluster()),
                !yes);
        System.out.println(trial.nextSteps(scope));
    }

    /** The rollback of rules that were made from another corosync.conf can come too late for a lease or a watchdog. */
    private static void requireHaUndisturbed(FirewallAllowList rules) throws IOException {
        ManagedHost host = LinuxManagedHost.INSTANCE;
        HaPreconditions ha = new HaPreconditions(host);
        if (!host.etcPve().isQuorate() || !host.etcPve().isInCluster() || !ha.isInUse()) {
            return;
        }
        ClusterConfiguration cluster = host.configuration(EtcPve.COROSYNC_CONF);
        List<String> blocked = rules.blocked(new FirewallAllowList()
                .guardRing(cluster, List.of())
                .guard(LeasePort.read(EtcPve.ROOT), FirewallAllowList.addressesOf(cluster)));
        if (!blocked.isEmpty()) {
            ha.requireNoProtectedServices(
                    "these rules would block " + TextFormatting.all(blocked),
                    "Generate them from " + EtcPve.COROSYNC_CONF + ", or add --allow.");
        }
    }

    private int check() throws CommandFailure, IOException {
        FirewallAllowList rules = scope.allowList(scope.clusters());
        requireRoot();
        List<PacketFilter> inUse = inUse();
        PacketFilter filter = chosen(inUse);
        LoadedFirewallRules loaded = filter.loaded().orElse(null);
        List<String> differences = new ArrayList<>(
                loaded == null
                        ? List.of("no rules are loaded")
                        : loaded.allowList().differencesTo(rules));
        differences.addAll(loaded == null ? List.of() : loaded.foreignChanges());
        differences.addAll(others(inUse, filter));
        List<String> down = null;
        CommandFailure unknown = null;
        try {
            down = scope.guardsRing() ? PeerReachability.down(target) : null;
        } catch (CommandFailure failed) {
            unknown = failed;
        }
        FirewallOutputFormatter.CheckResult checkResult = new FirewallOutputFormatter.CheckResult(
                filter.dialect(),
                loaded != null,
                differences,
                FirewallRollbackTimer.pending()
                        .map(FirewallApplyDialog::secondsLeft)
                        .orElse(null),
                down);
        System.out.print(json ? checkResult.json() + '\n' : checkResult.text());
        if (unknown != null && differences.isEmpty()) {
            throw new CommandFailure(unknown.exitCode(), "links: " + unknown.getMessage());
        }
        return differences.isEmpty() && (down == null || down.isEmpty()) ? ExitCode.OK : ExitCode.DEGRADED;
    }

    /**
     * Removes the rules. It asks for no confirmation, because it cannot lock anyone out, and operators run it when the
     * rules have cut the cluster's links.
     */
    private void remove() throws CommandFailure, IOException {
        FirewallDialect named = named();
        requireRoot();
        List<PacketFilter> filters = inUse().stream()
                .filter(filter -> format == null || filter.dialect().equals(named))
                .toList();
        for (PacketFilter filter : filters) {
            FirewallRollbackTimer timer = FirewallRollbackTimer.pending()
                    .filter(open -> open.dialect().equals(filter.dialect()))
                    .orElse(null);
            if (!dryRun) {
                // Confirm a pending trial first, or its rollback timer would restore the earlier rules.
                boolean _ = timer != null && timer.confirm();
                filter.remove();
            }
            System.out.println(
                    "The rules of " + filter.dialect().name() + (dryRun ? " would be" : " are") + " removed.");
        }
        if (filters.isEmpty()) {
            System.out.println("No rules from this command are loaded.");
        }
    }

    private void requireConsent() throws CommandFailure {
        if (!yes && !(WatchOption.isTerminal(0) && WatchOption.isTerminal())) {
            throw new CommandFailure(
                    ExitCode.NEEDS_CONSENT,
                    "there is no terminal to ask for confirmation; preview --apply with --dry-run, then add --yes");
        }
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    private static void requireRoot() throws CommandFailure, IOException {
        if (!isRoot()) {
            throw new CommandFailure("only root can read or change the firewall rules");
        }
    }
}
