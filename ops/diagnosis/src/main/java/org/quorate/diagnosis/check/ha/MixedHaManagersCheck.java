package org.quorate.diagnosis.check.ha;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports {@code systemd:}, {@code ip:} and {@code ocf:} services in a cluster in which a node runs Proxmox's manager. */
public final class MixedHaManagersCheck extends HealthCheck {

    public MixedHaManagersCheck() {
        super(
                "QR-HA-012",
                DoctorCheckStage.CONSEQUENCE,
                "systemd, ip or ocf services are configured while a node runs Proxmox's HA manager",
                """
                Proxmox's manager knows only vm and ct resources. As master it does not manage the other types, and its local
                resource manager neither runs them nor keeps them from being started by hand. Switch all nodes to Quorate's manager, or
                remove the systemd, ip and ocf services from HA.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        HaClusterState state = ha.state();
        boolean masterIsForeign = ha.hasLiveMaster() && !state.masterIsQuorate();
        List<String> foreign = Stream.concat(
                        masterIsForeign
                                ? Stream.of("the master, " + ha.title(state.master()) + ", is Proxmox's CRM")
                                : Stream.empty(),
                        state.nodes().stream()
                                .filter(node -> ha.hasLiveLrm(node) && !node.lrmIsQuorate())
                                .map(node -> ha.title(node.name()) + " runs Proxmox's LRM"))
                .toList();
        if (state.systemdServices() > 0 && !foreign.isEmpty()) {
            exam.report(
                            masterIsForeign ? Severity.FAILURE : Severity.WARNING,
                            0,
                            "HA has " + TextFormatting.count(state.systemdServices(), "systemd, ip or ocf service")
                                    + ", which Proxmox's manager cannot manage")
                    .because(foreign)
                    .suggestFix("Switch these nodes to Quorate's HA manager, or remove those services from HA.");
        }
    }
}
