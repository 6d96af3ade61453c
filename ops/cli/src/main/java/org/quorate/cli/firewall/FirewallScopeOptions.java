package org.quorate.cli.firewall;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.base.Subnet;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.config.ConfigCommand;
import org.quorate.config.audit.ConfigurationAudit;
import org.quorate.config.audit.ConfigurationProblem;
import org.quorate.config.audit.StartupDryRun;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.host.ApiSettings;
import org.quorate.host.LocalHostEnvironment;
import org.quorate.management.firewall.FirewallAllowList;
import org.quorate.management.firewall.FirewallPort;
import org.quorate.management.firewall.LeasePort;
import picocli.CommandLine.Option;

/** The options of {@code quorate firewall} that select which ports are protected and which addresses are allowed. */
final class FirewallScopeOptions {
    private static final List<String> SERVICES = List.of("ring", "ha", "api", "qnetd");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The cluster's corosync.conf (default " + ConfigCommand.USUAL_FILE
                    + "). On a qnetd server, give it once for each cluster.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--guard",
            split = ",",
            paramLabel = "SERVICE",
            description =
                    "The ports to protect. ring (default): the links' UDP ports; ha: the UDP port of the HA guards, usually 5413; api:"
                            + " the TCP port of quorate-api, usually 8006; qnetd: the TCP port of qnetd, on the qnetd server.")
    private List<String> services = new ArrayList<>();

    @Option(
            names = "--allow",
            paramLabel = "[SERVICE=]ADDRESS[/BITS]",
            description =
                    "Also allow this address: a node that is about to join, or the administrators' network for the api.")
    private List<String> allowed = new ArrayList<>();

    boolean guardsRing() {
        return guarded().contains("ring");
    }

    /** Returns the unit that should load the rules at boot. A qnetd host runs corosync only if it is also a node. */
    String loadingUnit() {
        boolean isNode = guardsRing() || guarded().contains("ha");
        return guarded().contains("qnetd") && !isNode ? "corosync-qnetd" : "corosync";
    }

    /** Returns the options as given, each with a leading space. A file name that would need quoting in a unit becomes {@code FILE}. */
    String asArguments() {
        StringBuilder text = new StringBuilder();
        for (String file : files) {
            String path = Path.of(file).toAbsolutePath().toString();
            text.append(" --config ").append(path.matches("[\\w/.-]+") ? path : "FILE");
        }
        if (!services.isEmpty()) {
            text.append(" --guard ").append(String.join(",", services));
        }
        allowed.forEach(word -> text.append(" --allow ").append(word));
        return text.toString();
    }

    private List<String> guarded() {
        return services.isEmpty() ? List.of("ring") : services;
    }

    /** Reads the configurations. Fails if one has errors or a name that does not resolve. */
    List<ConfigurationAudit> clusters() throws CommandFailure {
        List<ConfigurationAudit> clusters = new ArrayList<>();
        for (String file : files.isEmpty() ? List.of(ConfigCommand.USUAL_FILE) : files) {
            ConfigurationAudit audit =
                    ConfigurationAudit.anywhere(file, new LocalHostEnvironment(null, null), StartupDryRun.NONE);
            if (!audit.errors().isEmpty()) {
                ConfigurationProblem first = audit.errors().getFirst();
                throw new CommandFailure(TextFormatting.printable(first.place() + ": " + first.what())
                        + "\nThe rules are generated from corosync.conf, which must be valid."
                        + " Name another file with --config, or see 'quorate config check'");
            }
            if (!audit.unresolvedNames().isEmpty()) {
                throw new CommandFailure(TextFormatting.printable(
                                file + ": cannot resolve " + TextFormatting.all(audit.unresolvedNames()))
                        + ", which the rules would block; correct /etc/hosts");
            }
            clusters.add(audit);
        }
        return clusters;
    }

    FirewallAllowList allowList(List<ConfigurationAudit> clusters) throws CommandFailure {
        FirewallAllowList rules = new FirewallAllowList();
        for (String service : guarded()) {
            List<Subnet> more = allowedAt(service);
            for (ConfigurationAudit audit : clusters) {
                List<Subnet> all = Stream.concat(FirewallAllowList.addressesOf(audit.cluster()).stream(), more.stream())
                        .toList();
                switch (service) {
                    case "ring" -> rules.guardRing(audit.cluster(), more);
                    case "ha" -> rules.guard(leasePort(), all);
                    case "api" -> rules.guard(FirewallPort.tcp(ApiSettings.localPort()), all);
                    case "qnetd" -> rules.guard(serverPort(audit), all);
                    default ->
                        throw new CommandFailure(
                                ExitCode.USAGE,
                                "--guard takes " + TextFormatting.all(SERVICES) + ", not '"
                                        + TextFormatting.printable(service) + "'");
                }
            }
        }
        return rules;
    }

    private static FirewallPort leasePort() throws CommandFailure {
        try {
            return LeasePort.read(Path.of("/etc/pve"));
        } catch (IOException e) {
            throw new CommandFailure("cannot read the port of the HA guards from /etc/pve/ha/quorate.cfg: "
                    + TextFormatting.printable(String.valueOf(e.getMessage()))
                    + "\nCorrect the file or start pve-cluster, or leave ha out of --guard");
        }
    }

    private static FirewallPort serverPort(ConfigurationAudit audit) throws CommandFailure {
        String port = audit.text("quorum.device.net.port");
        if (port.isEmpty()) {
            return FirewallPort.tcp(5403);
        }
        if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 0xFFFF) {
            throw new CommandFailure(
                    "quorum.device.net.port must be 1 to 65535, not '" + TextFormatting.printable(port) + "'");
        }
        return FirewallPort.tcp(Integer.parseInt(port));
    }

    private List<Subnet> allowedAt(String service) throws CommandFailure {
        List<Subnet> subnets = new ArrayList<>();
        for (String word : allowed) {
            int equals = word.indexOf('=');
            String named = equals < 0 ? service : word.substring(0, equals);
            Subnet subnet = Subnet.parseOrAddress(word.substring(equals + 1));
            if (subnet == null || !guarded().contains(named)) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "--allow takes a numeric address or a network of /8 or smaller,"
                                + " optionally after SERVICE= with a service from --guard; not '"
                                + TextFormatting.printable(word) + "'");
            }
            if (named.equals(service)) {
                subnets.add(subnet);
            }
        }
        return subnets;
    }
}
