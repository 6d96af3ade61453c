package org.quorate.simulation.scenario;

import java.util.List;
import org.quorate.simulation.device.ProcessLifecycleAction;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.device.SimulatedQnetd;

/** The actions on QDevices and qnetd servers, and their script syntax. */
final class QdeviceScenarioActions {
    private QdeviceScenarioActions() {}

    record DeviceProcessAction(int nodeId, ProcessLifecycleAction fate) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            devices.apply(nodeId, fate);
        }

        @Override
        public String text() {
            return "device " + nodeId + " " + ScenarioKeywords.of(fate);
        }
    }

    record HeuristicsAction(int nodeId, boolean pass) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            devices.setHeuristics(nodeId, pass);
        }

        @Override
        public String text() {
            return "device " + nodeId + (pass ? " passes" : " fails");
        }
    }

    record ServerProcessAction(int server, ProcessLifecycleAction fate) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            devices.server(server).apply(fate);
        }

        @Override
        public String text() {
            return "qnetd " + server + " " + ScenarioKeywords.of(fate);
        }
    }

    record ServerDiskAction(int server, SimulatedQnetd.Disk disk) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            devices.server(server).setDisk(disk);
        }

        @Override
        public String text() {
            return "qnetd " + server + " disk " + ScenarioKeywords.of(disk);
        }
    }

    record CutOff(int server, List<Integer> nodeIds) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            devices.server(server).cutOff(nodeIds);
        }

        @Override
        public String text() {
            return "qnetd " + server + (nodeIds.isEmpty() ? " reached" : " cut from " + ScenarioKeywords.list(nodeIds));
        }
    }

    record ServerTimingAction(int server, boolean isJump, long nanos) implements ScenarioAction.QdeviceAction {
        @Override
        public void applyTo(QdeviceSimulation devices) {
            if (isJump) {
                devices.server(server).jumpBy(nanos);
            } else {
                devices.server(server).slowBy(nanos);
            }
        }

        @Override
        public String text() {
            return "qnetd " + server + (isJump ? " jumps by " : " slow by ") + ScenarioValueFormatter.duration(nanos);
        }
    }

    static ScenarioAction readOfDevice(ScenarioLineReader line, ScenarioLineReader.NodeNumbers nodes)
            throws ScenarioSyntaxException {
        int node = line.node(nodes);
        boolean passes = line.accept("passes");
        return passes || line.accept("fails")
                ? new HeuristicsAction(node, passes)
                : new DeviceProcessAction(
                        node,
                        line.choice(ProcessLifecycleAction.class, "passes, fails, or what happens to its process"));
    }

    static ScenarioAction readOfServer(ScenarioLineReader line, ScenarioLineReader.NodeNumbers nodes)
            throws ScenarioSyntaxException {
        int server = line.number("a server", 1, 2);
        boolean isJump = line.accept("jumps");
        if (isJump || line.accept("slow")) {
            line.expect("by");
            return new ServerTimingAction(server, isJump, line.duration("a time"));
        }
        if (line.accept("disk")) {
            return new ServerDiskAction(server, line.choice(SimulatedQnetd.Disk.class, "what happens to the disk"));
        }
        if (line.accept("cut")) {
            line.expect("from");
            return new CutOff(server, line.nodes(nodes));
        }
        return line.accept("reached")
                ? new CutOff(server, List.of())
                : new ServerProcessAction(
                        server,
                        line.choice(
                                ProcessLifecycleAction.class,
                                "cut from, reached, slow by, jumps by, disk, or what happens to its process"));
    }
}
