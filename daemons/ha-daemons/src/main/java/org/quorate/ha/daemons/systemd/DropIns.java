package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.StopCommand;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitFamily;

/**
 * Composes the drop-ins of a managed unit and of its parts.
 *
 * @param confinements those of the members that do work
 */
record DropIns(UnitHost host, UnitFamily family, Map<UnitDefinition, Confinement> confinements) {
    /** Matches a command whose failure systemd ignores. The groups are what stands before and after the sign for that. */
    private static final Pattern IGNORES_FAILURE = Pattern.compile("([@:+!]*)-(.*)");

    String textOf(UnitDefinition member) throws IOException {
        Path permit = host.permits().file(family.unit().id());
        StringBuilder text = new StringBuilder("""
                # Quorate's HA manager decides on which node this unit runs; use 'ha-manager set' to start or stop it. The manager
                # deletes this file when the resource is removed or ignored. Without this file, the unit can run on two nodes at once.
                [Unit]
                AssertPathExists=%s
                """.formatted(permit));
        List<String> own = member.assignments(host.root());
        // systemd needs only one condition with '|' to hold, so these would override the unit's own.
        if (own.stream().noneMatch(line -> line.matches("Condition\\w+=\\|.*"))) {
            text.append("""
                    # While dpkg works, a refused start is no error, so that the unit's package can be upgraded on every node.
                    ConditionPathExists=|%s
                    ConditionDirectoryNotEmpty=|!/%s
                    """.formatted(permit, PackageUpgrade.JOURNAL));
        }
        boolean isOwner = member.equals(family.unit());
        // Mounts and their checks come before the basic system, so an order after the guard would be a cycle.
        if (!isOwner && !member.isOrdinaryService()) {
            return text.toString();
        }
        text.append("""
                Before=quorate-ha-services.target
                After=watchdog-mux.service

                [Service]
                EnvironmentFile=-%s
                """.formatted(host.permits().tokenFile(family.unit().id())));
        if (isOwner || family.isUmbrella()) {
            text.append("""
                    # The manager restarts the unit, and moves it if it keeps failing. systemd's restarts would hide the failures.
                    Restart=no
                    RestartForceExitStatus=
                    """);
        }
        Confinement confinement = confinements.get(member);
        if (confinement != null && confinement.level().delegates()) {
            List<String> commands = stopCommands(own);
            text.append(member.isDaemon() ? "" : strictStop(commands)).append(repeatedStop(commands));
        }
        return text.toString();
    }

    /** Only the first command that ends work must succeed, because later ones are often fallbacks that find nothing to do. */
    private static String strictStop(List<String> commands) {
        List<String> ending = commands.stream().filter(StopCommand::canEndWork).toList();
        if (ending.isEmpty() || !ending.stream().allMatch(IGNORES_FAILURE.asMatchPredicate())) {
            return "";
        }
        List<String> strict = new ArrayList<>(commands);
        strict.set(
                commands.indexOf(ending.getFirst()),
                IGNORES_FAILURE.matcher(ending.getFirst()).replaceFirst("$1$2"));
        return "# No process waits for the unit's work, so only the result of the stop command tells whether it has ended.\nExecStop=\n"
                + strict.stream().map(command -> "ExecStop=" + command + '\n').collect(Collectors.joining());
    }

    private static String repeatedStop(List<String> commands) {
        return "# systemd skips ExecStop= if the unit dies, but the work that it has handed to another cgroup goes on.\n"
                + commands.stream()
                        .map(command -> "ExecStopPost="
                                + (IGNORES_FAILURE.matcher(command).matches() ? "" : "-") + command + '\n')
                        .collect(Collectors.joining());
    }

    private static List<String> stopCommands(List<String> assignments) {
        String key = "ExecStop=";
        // An empty assignment drops the earlier ones.
        return assignments.stream()
                .skip(assignments.lastIndexOf(key) + 1L)
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .toList();
    }
}
