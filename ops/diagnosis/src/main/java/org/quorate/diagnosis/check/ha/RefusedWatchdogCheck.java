package org.quorate.diagnosis.check.ha;

import static org.quorate.diagnosis.finding.FixSteps.read;

import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes whose guard has fallen back to another watchdog. */
public final class RefusedWatchdogCheck extends HealthCheck {

    public RefusedWatchdogCheck() {
        super("QR-HA-025", DoctorCheckStage.SERVICE, "A node has fallen back to another watchdog", """
                The guard has refused a watchdog device, or the module in WATCHDOG_MODULE provides none, so it uses another device.
                That is usually softdog, which fences the node unless the kernel itself hangs. To choose softdog on purpose, set
                WATCHDOG_MODULE=softdog in /etc/default/pve-ha-manager.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            HaFacts ha = node.facts().ha();
            HaDeviceFacts devices = ha == null ? null : ha.devices();
            if (devices != null
                    && !devices.watchdog().isEmpty()
                    && !devices.refusedWatchdogs().isEmpty()) {
                exam.report(Severity.NOTE, node.id(), node + " has fallen back to the watchdog " + devices.watchdog())
                        .because(String.join("; ", devices.refusedWatchdogs()))
                        .suggestFix(
                                "Correct the cause, and reboot the node. This command shows how the guard has chosen.",
                                read("journalctl --no-pager -b -g watchdog -u " + SystemdUnitFacts.WATCHDOG_MUX)
                                        .on(node.id()));
            }
        }
    }
}
