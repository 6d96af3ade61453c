package org.quorate.diagnosis.finding;

import java.util.stream.Stream;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Creates steps, and holds those that several checks suggest. {@link FixCommandBuilder} builds those that depend on facts. */
public final class FixSteps {
    public static final FixStep NONE = all(Stream.of());

    public static final FixStep DOCTOR = doctor("");

    public static final FixStep RELOAD = FixTool.CLUSTER
            .change("quorate cfgtool -R", FixEffect.General.DISTURBS_CLUSTER)
            .orWithoutQuorate(change("corosync-cfgtool -R", FixEffect.General.DISTURBS_CLUSTER));

    public static final FixStep CHECK_CONFIG =
            FixTool.QUORATE.read("quorate config check").orWithoutQuorate(read("corosync -t"));

    public static final FixStep RESTART_PMXCFS = Systemctl.RESET_AND_RESTART.of(SystemdUnitFacts.FILES);

    public static final FixStep RENEW_CERTIFICATE =
            FixTool.PROXMOX.change("pvecm updatecerts --force", FixEffect.General.NEEDS_QUORUM);

    private FixSteps() {}

    /** Returns a command that every node has, and that changes nothing. */
    public static FixStep read(String line) {
        return FixTool.SYSTEM.read(line);
    }

    /** Returns a command that every node has. One that starts or stops a daemon belongs in {@link Systemctl}. */
    public static FixStep change(String line, FixEffect... effects) {
        return FixTool.SYSTEM.change(line, effects);
    }

    /** Returns steps that run in sequence until one fails. */
    public static FixStep all(Stream<FixStep> steps) {
        return new FixStep.Joined("", " && ", "", steps.toList());
    }

    /** Returns a command of pvecm that changes the nodes or the QDevice of the cluster. */
    public static FixStep pvecm(FixTool tool, String words) {
        return tool.change("pvecm " + words, FixEffect.General.NEEDS_QUORUM, FixEffect.General.DISTURBS_CLUSTER);
    }

    /** @param options empty, or beginning with a space; the same holds for {@link #history} */
    public static FixStep doctor(String options) {
        return FixTool.CLUSTER
                .read("quorate doctor" + options)
                .orWithoutQuorate(FixTool.STANDALONE.read("quorate-doctor" + options));
    }

    public static FixStep history(String options) {
        return FixTool.CLUSTER
                .read("quorate history" + options)
                .orWithoutQuorate(journal(SystemdUnitFacts.ENGINE, 200));
    }

    /** Returns a command that prints the last lines that a unit has logged. */
    public static FixStep journal(String unit, int lines) {
        String options = " -n " + lines + " --no-pager";
        FixStep step = toolOf(unit).read("journalctl -u " + FixCommandBuilder.name(unit) + options);
        return unit.equals(SystemdUnitFacts.HA)
                ? step.orWithoutQuorate(read("journalctl -u pve-ha-crm -u pve-ha-lrm" + options))
                : step;
    }

    /** Returns what a command needs that names this unit. */
    static FixTool toolOf(String unit) {
        return unit.equals(SystemdUnitFacts.API) || unit.equals(SystemdUnitFacts.HA) ? FixTool.QUORATE : FixTool.SYSTEM;
    }

    /** Returns a step that unmasks the unit if it is masked. */
    public static FixStep unmask(SystemdUnitFacts unit) {
        return Systemctl.UNMASK.of(unit.name()).onlyIf(unit.masked());
    }
}
