package org.quorate.simulation.scenario;

import java.util.List;
import org.quorate.simulation.device.ProcessFate;
import org.quorate.simulation.device.QuorumDevices;

/** The actions on QDevices and qnetd servers, and their script syntax. */
final class DeviceActions {
    private DeviceActions() {}

    record OfDevice(int nodeId, ProcessFate fate) implements Action.OfDevices {
        @Override
        public void applyTo(QuorumDevices devices) {
            devices.undergo(nodeId, fate);
        }

        @Override
        public String text() {
            return "device " + nodeId + " " + Words.of(fate);
        }
    }

    record OfHeuristics(int nodeId, boolean pass) implements Action.OfDevices {
        @Override
        public void applyTo(QuorumDevices devices) {
            devices.setHeuristics(nodeId, pass);
        }

        @Override
        public String text() {
            return "device " + nodeId + (pass ? " passes" : " fails");
        }
    }

    record OfServer(int server, ProcessFate fate) implements Action.OfDevices {
        @Override
        public void applyTo(QuorumDevices devices) {
            devices.server(server).undergo(fate);
        }

        @Override
        public String text() {
            return "qnetd " + server + " " + Words.of(fate);
        }
    }

    record CutOff(int server, List<Integer> nodeIds) implements Action.OfDevices {
        @Override
        public void applyTo(QuorumDevices devices) {
            devices.server(server).cutOff(nodeIds);
        }

        @Override
        public String text() {
            return "qnetd " + server + (nodeIds.isEmpty() ? " reached" : " cut from " + Words.list(nodeIds));
        }
    }

    record OfTime(int server, boolean isJump, long nanos) implements Action.OfDevices {
        @Override
        public void applyTo(QuorumDevices devices) {
            if (isJump) {
                devices.server(server).jumpBy(nanos);
            } else {
                devices.server(server).slowBy(nanos);
            }
        }

        @Override
        public String text() {
            return "qnetd " + server + (isJump ? " jumps by " : " slow by ") + Quantities.duration(nanos);
        }
    }

    static Action readOfDevice(LineReader line, LineReader.NodeNumbers nodes) throws ScenarioSyntaxException {
        int node = line.node(nodes);
        boolean passes = line.accept("passes");
        return passes || line.accept("fails")
                ? new OfHeuristics(node, passes)
                : new OfDevice(node, line.choice(ProcessFate.class, "passes, fails, or what happens to its process"));
    }

    static Action readOfServer(LineReader line, LineReader.NodeNumbers nodes) throws ScenarioSyntaxException {
        int server = line.number("a server", 1, 2);
        boolean isJump = line.accept("jumps");
        if (isJump || line.accept("slow")) {
            line.expect("by");
            return new OfTime(server, isJump, line.duration("a time"));
        }
        if (line.accept("cut")) {
            line.expect("from");
            return new CutOff(server, line.nodes(nodes));
        }
        return line.accept("reached")
                ? new CutOff(server, List.of())
                : new OfServer(
                        server,
                        line.choice(
                                ProcessFate.class,
                                "cut from, reached, slow by, jumps by, or what happens to its process"));
    }
}
