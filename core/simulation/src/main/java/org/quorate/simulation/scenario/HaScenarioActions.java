package org.quorate.simulation.scenario;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.simulation.ha.Backup;
import org.quorate.simulation.ha.CallKind;
import org.quorate.simulation.ha.HaMachine;
import org.quorate.simulation.ha.HaSimulation;
import org.quorate.simulation.ha.SimulatedOperator;

/** The actions on the HA stack. {@link HaScenarioSyntax} reads them. */
final class HaScenarioActions {
    private HaScenarioActions() {}

    /** The actions that name only a node. Each is written as its first word, the node, and its last word if it has one. */
    enum MachineVerb {
        HA_KILLED("ha", "killed"),
        HA_STARTED("ha", "started"),
        HA_RESTARTED("ha", "restarted"),
        HA_STOPPED("ha", "stopped"),
        HA_RELEASED("ha", "released"),
        CRM_PAUSED("crm", "paused"),
        CRM_RESUMED("crm", "resumed"),
        LRM_PAUSED("lrm", "paused"),
        LRM_RESUMED("lrm", "resumed"),
        MUX_KILLED("mux", "killed"),
        MUX_STARTED("mux", "started"),
        MUX_PAUSED("mux", "paused"),
        MUX_RESUMED("mux", "resumed"),
        GUARD_UPGRADED("guard", "upgraded"),
        GUARD_RESTARTED("guard", "restarted"),
        GUARD_INSTALLED("guard", "installed"),
        GUARD_REMOVED("guard", "removed"),
        FENCE_DEVICE_FAILS("fence-device", "fails"),
        FENCE_DEVICE_WORKS("fence-device", "works"),
        MOUNT_HANGS("mount", "hangs"),
        MOUNT_RESPONDS("mount", "responds"),
        MAINTENANCE_ON("maintenance", "on"),
        MAINTENANCE_OFF("maintenance", "off"),
        SYSTEM_DISK_FAILS("system-disk", "fails"),
        ADD_NODE("addnode", ""),
        REMOVE_NODE_BY_HAND("delnode", "by-hand"),
        REMOVE_NODE("delnode", ""),
        RENAME_BY_HAND("rename", "by-hand"),
        RENAME("rename", ""),
        JOIN_SHUTDOWN("shutdown", "by-ups"),
        SHUTDOWN("shutdown", ""),
        REBOOT("reboot", ""),
        CONFIRM_OFF("confirm-off", "");

        final String first;
        final String last;

        MachineVerb(String first, String last) {
            this.first = first;
            this.last = last;
        }
    }

    record OnMachine(MachineVerb verb, int nodeId) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            HaMachine machine = ha.machine(nodeId);
            switch (verb) {
                case HA_KILLED -> machine.killManagers();
                case HA_STARTED -> machine.startManagers();
                case HA_RESTARTED -> machine.restartManagers();
                case HA_STOPPED -> machine.stopManagers();
                case HA_RELEASED -> machine.releaseManagers();
                case GUARD_UPGRADED -> machine.upgradeGuard();
                case GUARD_RESTARTED -> machine.restartWithGuard();
                case GUARD_INSTALLED -> machine.setGuardInstalled(true);
                case GUARD_REMOVED -> machine.setGuardInstalled(false);
                case FENCE_DEVICE_FAILS -> machine.setFenceDeviceBroken(true);
                case FENCE_DEVICE_WORKS -> machine.setFenceDeviceBroken(false);
                case CRM_PAUSED -> machine.pause(HaMachine.Daemon.CRM);
                case CRM_RESUMED -> machine.resume(HaMachine.Daemon.CRM);
                case LRM_PAUSED -> machine.pause(HaMachine.Daemon.LRM);
                case LRM_RESUMED -> machine.resume(HaMachine.Daemon.LRM);
                case MUX_KILLED -> machine.killGuardProcess();
                case MUX_STARTED -> machine.startGuardProcess();
                case MUX_PAUSED -> machine.setGuardProcessPaused(true);
                case MUX_RESUMED -> machine.setGuardProcessPaused(false);
                case MOUNT_HANGS -> machine.setMountHanging(true);
                case MOUNT_RESPONDS -> machine.setMountHanging(false);
                case MAINTENANCE_ON -> ha.operator().setMaintenance(machine, true);
                case MAINTENANCE_OFF -> ha.operator().setMaintenance(machine, false);
                case SYSTEM_DISK_FAILS -> machine.failSystemDisk();
                case ADD_NODE -> ha.membership().add(machine);
                case REMOVE_NODE_BY_HAND -> ha.membership().remove(machine, true);
                case REMOVE_NODE -> ha.membership().remove(machine, false);
                case RENAME_BY_HAND -> ha.membership().rename(machine, true);
                case RENAME -> ha.membership().rename(machine, false);
                case JOIN_SHUTDOWN -> machine.joinShutdown(SimulatedOperator.SHUTDOWN_TIMEOUT_SECONDS);
                case SHUTDOWN -> machine.shutDown(false);
                case REBOOT -> machine.shutDown(true);
                case CONFIRM_OFF -> ha.operator().confirmOff(machine);
            }
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return (verb.first + " " + nodeId + " " + verb.last).strip();
        }
    }

    record PauseBefore(HaMachine.Daemon daemon, int nodeId, CallKind kind, int count)
            implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.machine(nodeId).pauseBefore(daemon, kind, count);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return ScenarioKeywords.of(daemon) + " " + nodeId + " pauses before " + ScenarioKeywords.of(kind) + " "
                    + count;
        }
    }

    /** Has the preflight find the replicas of a service overdue on these nodes, and fresh on the others. */
    record Replicas(String serviceId, List<Integer> nodeIds) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.replicas().observe(ha.service(serviceId), nodeIds);
        }

        @Override
        public String text() {
            return "replicas " + serviceId
                    + (nodeIds.isEmpty()
                            ? " fresh"
                            : " overdue on "
                                    + nodeIds.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
    }

    record LateWatchdog(int nodeId, long nanos) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.machine(nodeId).delayWatchdog(nanos);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return "watchdog " + nodeId + " late by " + ScenarioValueFormatter.duration(nanos);
        }
    }

    record SlowContainment(int nodeId, long nanos) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.machine(nodeId).slowContainment(nanos);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return "containment " + nodeId + " takes " + ScenarioValueFormatter.duration(nanos);
        }
    }

    /** Sets the failover time, or turns leases off if {@code seconds} is 0. */
    record FailoverTime(int seconds) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.operator().setFailoverTime(seconds);
        }

        @Override
        public String text() {
            return "failover-time "
                    + (seconds == 0
                            ? "off"
                            : seconds == LeaseTimes.DEFAULT_FAILOVER_SECONDS ? "default" : String.valueOf(seconds));
        }
    }

    record ShutDownCluster() implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.operator().shutDownCluster();
        }

        @Override
        public String text() {
            return "shutdown-cluster";
        }
    }

    /** Steps a wall clock; back if {@code seconds} is negative. */
    record ClockStep(int nodeId, int seconds) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.machine(nodeId).stepWallClock(seconds);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return "clock " + nodeId + (seconds < 0 ? " back by " : " forward by ") + Math.abs(seconds) + "s";
        }
    }

    enum ServiceVerb {
        /** The operator adds it to HA, or has it managed again. */
        MANAGED,
        IGNORED,
        CRASHES,
        /** Each migration of the guest is refused from now on, after the stop unless it is live. */
        UNMOVABLE,
        MOVABLE
    }

    record OnService(String serviceId, ServiceVerb verb) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            switch (verb) {
                case MANAGED -> ha.operator().setManaged(serviceId, true);
                case IGNORED -> ha.operator().setManaged(serviceId, false);
                case CRASHES -> ha.service(serviceId).crash();
                case UNMOVABLE -> ha.service(serviceId).setMovable(false);
                case MOVABLE -> ha.service(serviceId).setMovable(true);
            }
        }

        @Override
        public String text() {
            return "service " + serviceId + " " + ScenarioKeywords.of(verb);
        }
    }

    record Migrate(String serviceId, int nodeId) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.operator().migrate(serviceId, ha.machine(nodeId));
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return "migrate " + serviceId + " to " + nodeId;
        }
    }

    record Disarm(SimulatedOperator.DisarmMode mode) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.operator().disarm(mode);
        }

        @Override
        public String text() {
            return "disarm " + ScenarioKeywords.of(mode);
        }
    }

    record Arm() implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.operator().arm();
        }

        @Override
        public String text() {
            return "arm";
        }
    }

    record HeartbeatCut(boolean cut, NetworkPathSelector paths) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.blockHeartbeats(paths.selection(), cut);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(paths.from(), paths.to());
        }

        @Override
        public String text() {
            return "heartbeats " + (cut ? "cut" : "join") + paths.text();
        }
    }

    record Suspend(int nodeId, long nanos, boolean isCounted) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.machine(nodeId).suspension().begin(nanos, isCounted);
        }

        @Override
        public List<Integer> nodeIds() {
            return List.of(nodeId);
        }

        @Override
        public String text() {
            return "suspend " + nodeId + " for " + ScenarioValueFormatter.duration(nanos)
                    + (isCounted ? "" : " uncounted");
        }
    }

    record TakeBackup() implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.backup().take();
        }

        @Override
        public String text() {
            return "backup";
        }
    }

    record Import(Backup.Scope scope) implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.backup().restore(scope);
        }

        @Override
        public String text() {
            return "import " + ScenarioKeywords.of(scope);
        }
    }

    record RemoveDevice() implements ScenarioAction.HaAction {
        @Override
        public void applyTo(HaSimulation ha) {
            ha.membership().removeDevice();
        }

        @Override
        public String text() {
            return "remove-qdevice";
        }
    }
}
