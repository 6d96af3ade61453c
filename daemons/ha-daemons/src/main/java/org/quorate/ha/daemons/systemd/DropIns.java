package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitFamily;

/**
 * Composes the drop-ins of a managed unit and of its parts.
 *
 * @param confinements those of the members that do work
 */
record DropIns(UnitHost host, UnitFamily family, Map<UnitDefinition, Confinement> confinements) {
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
            text.append(new DelegatedStop(own, member.isDetached()).settings());
        }
        return text.toString();
    }
}
