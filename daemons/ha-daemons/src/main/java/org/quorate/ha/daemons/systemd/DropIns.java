package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitFamily;

/** Composes the drop-ins of a managed unit and of its parts. */
final class DropIns {
    private DropIns() {}

    /**
     * Returns the drop-in of one member of a family.
     *
     * @param permit the file without which it must not start
     * @param token the file with its fencing token
     * @param root the root directory of the machine
     */
    static String of(UnitDefinition member, UnitFamily family, Path permit, Path token, Path root) throws IOException {
        StringBuilder text = new StringBuilder("""
                # Quorate's HA manager decides on which node this unit runs; use 'ha-manager set' to start or stop it. The manager
                # deletes this file when the resource is removed or ignored. Without this file, the unit can run on two nodes at once.
                [Unit]
                AssertPathExists=%s
                """.formatted(permit));
        List<String> own = member.assignments(root);
        // systemd needs only one condition with '|' to hold, so these would override the unit's own.
        if (own.stream().noneMatch(line -> line.matches("Condition\\w+=\\|.*"))) {
            text.append("""
                    # While dpkg works, a refused start is no error, so that the unit's package can be upgraded on every node.
                    ConditionPathExists=|%s
                    ConditionDirectoryNotEmpty=|!/%s
                    """.formatted(permit, PackageUpgrade.JOURNAL));
        }
        boolean isOwner = member.equals(family.unit());
        // A mount or its file system check is ordered before the basic system, so an order after the guard would be a
        // cycle.
        if (!isOwner && !member.isOrdinaryService()) {
            return text.toString();
        }
        text.append("""
                Before=quorate-ha-services.target
                After=watchdog-mux.service

                [Service]
                EnvironmentFile=-%s
                """.formatted(token));
        if (isOwner || family.isUmbrella()) {
            text.append("""
                    # The manager restarts the unit, and moves it if it keeps failing. systemd's restarts would hide the failures.
                    Restart=no
                    RestartForceExitStatus=
                    """);
        }
        if (Confinement.of(member, root).level().delegates()) {
            text.append(
                    "# systemd skips ExecStop= if the unit dies, but the work that it has handed to another cgroup goes on.\n");
            stopCommands(own)
                    .forEach(command -> text.append("ExecStopPost=")
                            .append(command.matches("[@:+!]*-.*") ? "" : "-")
                            .append(command)
                            .append('\n'));
        }
        return text.toString();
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
