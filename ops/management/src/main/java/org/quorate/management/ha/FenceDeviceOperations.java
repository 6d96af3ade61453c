package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.ha.HaException;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.host.FenceAgent;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Reads, changes and tests the fence devices. No answer and no error contains a secret. */
record FenceDeviceOperations(HaFiles files, HaHost host) {
    private static final String HIDDEN = "***";

    List<ObjectNode> list() {
        return files.store.readFenceDevices().values().stream()
                .map(FenceDeviceOperations::json)
                .toList();
    }

    private static ObjectNode json(FenceDevice device) {
        ObjectNode json = ApiJson.object()
                .put("node", device.node())
                .put("agent", device.agent())
                .putNull("delay");
        device.delaySeconds().ifPresent(seconds -> json.put("delay", seconds));
        ObjectNode parameters = json.putObject("params");
        device.parameters().forEach((name, value) -> parameters.put(name, FenceAgent.isSecret(name) ? HIDDEN : value));
        return json;
    }

    /** Creates the device of a node, or changes the given properties of it. */
    void set(ValidatedParameters parameters) {
        String node = parameters.text("node");
        if (!files.members.presence().containsKey(node)) {
            throw new HaException("no such cluster node '" + node + "'");
        }
        Path agent = FenceAgent.DIRECTORY.resolve(parameters.text("agent").strip());
        if (parameters.has("agent") && !host.agents().isExecutable(agent)) {
            throw new HaException(
                    agent + " is not an executable file on this node; install the package fence-agents on all nodes");
        }
        files.change("update fence device failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.FENCE_DEVICES);
            Section device = Sections.updated(file.get(node).orElse(Section.of("node", node)), parameters);
            if (device.get("agent").isEmpty()) {
                throw new HaException("a new device needs --agent, such as fence_ipmilan");
            }
            files.store.write(file.with(device));
        });
    }

    void remove(String node) {
        files.change("delete fence device failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.FENCE_DEVICES);
            if (file.get(node).isEmpty()) {
                throw missing(node);
            }
            files.store.write(file.without(node));
        });
    }

    /** Asks the device whether the node has power, and switches nothing. */
    ObjectNode test(String node) {
        FenceDevice device = files.store.readFenceDevices().get(node);
        if (device == null) {
            throw missing(node);
        }
        boolean isOn;
        try {
            isOn = host.agents().isOn(device);
        } catch (IOException e) {
            throw new HaException("the fence device of node '" + node + "' does not answer: " + e.getMessage(), e);
        }
        // The agent can take long enough for the node to have left.
        if (!isOn && ClusterMembers.read(host.files()).presence().getOrDefault(node, false)) {
            throw new HaException(
                    "the fence device says that node '" + node + "' is off, but the node is a member of the"
                            + " cluster. The device controls another machine, so fencing would let services run twice;"
                            + " correct or remove it now");
        }
        return ApiJson.object().put("node", node).put("agent", device.agent()).put("power", isOn ? "on" : "off");
    }

    private static HaException missing(String node) {
        return new HaException(
                "node '" + node + "' has no fence device; 'ha-manager fence-device list' shows those that have one");
    }
}
