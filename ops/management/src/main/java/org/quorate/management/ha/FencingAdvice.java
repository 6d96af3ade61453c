package org.quorate.management.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.QuorumRelaxation;

/** Says what keeps Quorate's master from recovering or starting services, and what the operator can do about it. */
public final class FencingAdvice {
    private FencingAdvice() {}

    /** Returns one paragraph for each fault of a file or command, and for each obstacle unless Proxmox's master wrote the status. */
    public static List<String> warnings(HaSnapshot snapshot) {
        if (snapshot.isStale()) {
            return snapshot.freshness().warning().stream().toList();
        }
        FencingReport report = snapshot.status().fencing;
        List<String> warnings = new ArrayList<>(SecondCopies.warnings(snapshot));
        staleFiles(snapshot).ifPresent(warnings::add);
        warnings.addAll(snapshot.configProblems());
        snapshot.status().notUnderstood.stream()
                .filter(each -> !each.hasExpired(snapshot.now().toEpochSecond()))
                .forEach(each -> warnings.add("On " + new HaStatusEntries(snapshot).time(each.atSeconds())
                        + ", the HA master did not understand " + each.text() + "; " + each.outcome() + '.'));
        if (report == null) {
            return warnings;
        }
        withoutTakeover(snapshot, report.relaxation()).ifPresent(warnings::add);
        report.waiting().forEach((node, wait) -> warnings.add(waiting(node, wait)));
        report.unprobed().forEach(node -> warnings.add(unprobed(snapshot, node)));
        snapshot.nodesWithFenceDevice().forEach(node -> warnings.addAll(faultyDevices(snapshot, node)));
        closedPort(snapshot).ifPresent(warnings::add);
        if (snapshot.lrms().keySet().stream().anyMatch(snapshot::isLeased)) {
            snapshot.slowFailover().ifPresent(warnings::add);
        }
        snapshot.lrms().keySet().forEach(node -> withoutWatchdog(snapshot, node).ifPresent(warnings::add));
        snapshot.lrms().keySet().forEach(node -> detached(snapshot, node).ifPresent(warnings::add));
        return warnings;
    }

    static Optional<String> staleFiles(HaSnapshot snapshot) {
        return snapshot.staleFiles()
                .map(notice -> "No service is started, moved or recovered, because " + notice + '.');
    }

    private static Optional<String> withoutTakeover(HaSnapshot snapshot, QuorumRelaxation relaxation) {
        List<String> withoutDevice = snapshot.members().presence().keySet().stream()
                .filter(node -> !snapshot.nodesWithFenceDevice().contains(node))
                .toList();
        boolean isTwoNode = relaxation == QuorumRelaxation.TWO_NODE;
        if (relaxation == QuorumRelaxation.NONE || (isTwoNode && withoutDevice.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of("There is no takeover by watchdog, because " + relaxation.reason()
                + " and so two partitions can have quorum. After a node fails, power it off and run"
                + " 'ha-manager confirm-off NODE'."
                + (isTwoNode
                        ? " For an automatic takeover, run 'ha-manager fence-device set' for "
                                + String.join(", ", withoutDevice) + '.'
                        : ""));
    }

    private static List<String> faultyDevices(HaSnapshot snapshot, String node) {
        return snapshot.status().fenceDevices.ofNode(node).entrySet().stream()
                .filter(device -> !device.getValue().isWorking())
                .map(device -> "The " + FenceDevice.titleOf(device.getKey()) + ' '
                        + device.getValue().description()
                        + (device.getValue().isTrusted() ? ". " : ", so the master does not use it. ")
                        + (device.getValue() == FenceDeviceState.UNTESTED
                                ? "The master tests it while the node is a member."
                                : "Run 'ha-manager fence-test " + node + "' for the details."))
                .toList();
    }

    private static Optional<String> closedPort(HaSnapshot snapshot) {
        List<String> paths = new ArrayList<>();
        snapshot.lrms().forEach((node, lrm) -> {
            List<String> silent = Optional.ofNullable(lrm.guard()).map(GuardReport::lease).stream()
                    .flatMap(lease -> lease.unreachable().stream())
                    .filter(peer -> isReporting(snapshot, peer))
                    .toList();
            if (isReporting(snapshot, node) && !silent.isEmpty()) {
                paths.add(node + " gets no answer from " + String.join(", ", silent));
            }
        });
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of("UDP port " + snapshot.leasePort() + " is closed, or a guard is down: "
                        + String.join("; ", paths)
                        + ". The services keep running while /etc/pve works. Open the port between all nodes.");
    }

    static boolean isReporting(HaSnapshot snapshot, String node) {
        return snapshot.members().presence().getOrDefault(node, false)
                && snapshot.lrmAge(node) <= HaStatusEntries.MAX_AGE_SECONDS;
    }

    static String waiting(String node, FenceWait wait) {
        String advice = switch (wait) {
            case TIMEOUT, POWER -> "No action is needed.";
            case LEASE -> "No action is needed, unless the node is running and its guard still reaches others.";
            case POWER_FAILED ->
                "The master keeps trying, and 'ha-manager fence-test " + node
                        + "' shows the error. Repair the device, bring the node" + " back, or " + confirmation(node);
            case LEASE_UNPROVEN ->
                "Check that watchdog-mux runs on the other nodes and that their lease port is open, bring the node back, or "
                        + confirmation(node);
            case NO_RESET, VIRTUAL_MACHINE, UNGUARDED, NO_TAKEOVER, NO_MAJORITY ->
                "Bring the node back, or " + confirmation(node);
        };
        return "The services of " + node
                + (wait.needsProof() ? " wait for proof that the node is off" : " are not recovered yet") + ", because "
                + wait.reason() + ". " + advice;
    }

    static Optional<String> detached(HaSnapshot snapshot, String node) {
        return Optional.ofNullable(snapshot.lrm(node).guard())
                .map(GuardReport::lease)
                .filter(lease ->
                        lease.isDetached() && snapshot.members().presence().getOrDefault(node, false))
                .map(_ -> "The HA manager of " + node
                        + " is stopped and has left its services to the guard, so nothing checks, restarts"
                        + " or moves them. Run 'systemctl start quorate-ha' on that node.");
    }

    static String unprobed(HaSnapshot snapshot, String node) {
        return (snapshot.status().isRebuilding
                        ? "The master is rebuilding its status, which had gone back in time, and starts nothing until "
                                + node + " has reported which services it runs. "
                        : "A new unit does not start until " + node + " has reported whether it runs there. ")
                + (snapshot.members().presence().getOrDefault(node, false)
                        ? "If this lasts more than a minute, see 'journalctl -u quorate-ha' on that node."
                        : "Bring the node back, or " + confirmation(node)
                                + (snapshot.status().isRebuilding
                                        ? ""
                                        : " A systemd unit may be enabled there, so it also needs 'ha-manager set SID --disabled-on "
                                                + node + "'."));
    }

    static Optional<String> withoutWatchdog(HaSnapshot snapshot, String node) {
        return Optional.ofNullable(snapshot.lrm(node).guard())
                .filter(guard -> !guard.canRunServices())
                .map(_ -> "The node " + node + " cannot open a watchdog, so it cannot run services. See"
                        + " 'journalctl -u watchdog-mux' on that node.");
    }

    private static String confirmation(String node) {
        return "power it off and run 'ha-manager confirm-off " + node + "'.";
    }
}
