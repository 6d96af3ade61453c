package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceDeviceStates;
import org.quorate.host.FenceAgent;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Reads, changes and tests the fence devices. No answer and no error contains a secret. */
record FenceDeviceOperations(HaFiles files, HaHost host) {
    private static final String HIDDEN = "***";

    List<ObjectNode> list() {
        FenceDeviceStates states = files.store.readManagerStatus().fenceDevices;
        return files.store.readFenceTopologies().values().stream()
                .flatMap(topology -> topology.devices().stream())
                .map(device -> json(device).put("state", states.of(device).word()))
                .toList();
    }

    private static ObjectNode json(FenceDevice device) {
        ObjectNode json = ApiJson.object()
                .put("node", device.node())
                .put("name", device.name().isEmpty() ? null : device.name())
                .put("agent", device.agent())
                .putNull("delay");
        device.delaySeconds().ifPresent(seconds -> json.put("delay", seconds));
        ObjectNode parameters = json.putObject("params");
        device.parameters().forEach((name, value) -> parameters.put(name, FenceAgent.isSecret(name) ? HIDDEN : value));
        device.partners().forEach(json.putArray("with")::add);
        return json;
    }

    /** Creates a device of a node, or changes the given properties of it. */
    void set(ValidatedParameters parameters) {
        String node = parameters.text("node");
        if (!files.members.presence().containsKey(node)) {
            throw new HaException("no such cluster node '" + node + "'");
        }
        String id = idIn(parameters);
        String name = FenceDevice.nameOf(id);
        if (parameters.has("with") && name.isEmpty()) {
            throw new HaException(
                    "--with needs --name, because the unnamed device must be able to switch its node off alone");
        }
        if (PropertyValues.list(parameters.text("with")).contains(name)) {
            throw new HaException("--with names the other devices that must be off, not '" + name + "' itself");
        }
        if (parameters.has("agent")) {
            requireSuitable(parameters.text("agent").strip());
        }
        files.change("update fence device failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.FENCE_DEVICES);
            Section section = Sections.updated(
                    file.get(id).orElse(Section.of(name.isEmpty() ? "node" : "device", id)), parameters);
            if (section.get("agent").isEmpty()) {
                throw new HaException("a new device needs --agent, such as fence_ipmilan");
            }
            boolean isUnpaired = PropertyValues.list(parameters.text("delete")).contains("with");
            SectionFile changed = isUnpaired
                    ? unpaired(paired(file, node).with(section), node, name)
                    : paired(file.with(section), node);
            requireOwnTarget(changed, FenceDevice.of(section));
            files.store.write(changed);
        });
    }

    private static String idIn(ValidatedParameters parameters) {
        return FenceDevice.idOf(parameters.text("node"), parameters.text("name").strip());
    }

    private void requireSuitable(String agent) {
        Path program = FenceAgent.DIRECTORY.resolve(agent);
        if (!host.agents().isExecutable(program)) {
            throw new HaException(
                    program + " is not an executable file on this node; install the package fence-agents on all nodes");
        }
        try {
            host.agents().objectionTo(program).ifPresent(objection -> {
                throw new HaException(objection);
            });
        } catch (IOException e) {
            throw new HaException("cannot read the metadata of " + agent + ": " + e.getMessage(), e);
        }
    }

    private static void requireOwnTarget(SectionFile file, FenceDevice device) {
        for (FenceTopology topology : FenceTopology.byNode(file).values()) {
            topology.duplicateOf(device).ifPresent(other -> {
                throw new HaException(
                        "the " + other + " has the same agent and parameters, so both would switch the same"
                                + " machine or outlet; give each device its own address or plug");
            });
        }
    }

    /** All devices of a level name each other, so that the level does not fall apart when one of them leaves it. */
    private static SectionFile paired(SectionFile file, String node) {
        List<FenceTopology.Level> levels = topologyIn(file, node).levels();
        return withPartners(
                file,
                node,
                device -> Stream.concat(
                        device.partners().stream(),
                        levels.stream()
                                .map(FenceTopology.Level::devices)
                                .filter(level -> level.contains(device))
                                .flatMap(List::stream)
                                .filter(other -> !other.equals(device))
                                .map(FenceDevice::name)));
    }

    private static SectionFile unpaired(SectionFile file, String node, String name) {
        return withPartners(file, node, device -> device.partners().stream().filter(partner -> !partner.equals(name)));
    }

    private static SectionFile withPartners(
            SectionFile file, String node, Function<FenceDevice, Stream<String>> partners) {
        SectionFile changed = file;
        for (FenceDevice device : topologyIn(file, node).devices()) {
            List<String> names = partners.apply(device).distinct().toList();
            if (!names.equals(device.partners())) {
                Section section = file.get(device.id()).orElseThrow();
                changed = changed.with(
                        names.isEmpty() ? section.without("with") : section.with("with", String.join(",", names)));
            }
        }
        return changed;
    }

    private static FenceTopology topologyIn(SectionFile file, String node) {
        return FenceTopology.byNode(file).getOrDefault(node, FenceTopology.NONE);
    }

    /** Removes the named device, or else the unnamed one. */
    void remove(ValidatedParameters parameters) {
        String id = idIn(parameters);
        files.change("delete fence device failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.FENCE_DEVICES);
            if (file.get(id).isEmpty()) {
                throw missing(file, id);
            }
            files.store.write(paired(file, FenceDevice.nodeOf(id)).without(id));
        });
    }

    /** Asks the named device, or else all devices of the node, whether the node has power. It switches nothing. */
    ObjectNode test(ValidatedParameters parameters) {
        String node = parameters.text("node");
        SectionFile file = files.store.read(SectionFormat.FENCE_DEVICES);
        List<ObjectNode> answers = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (FenceTopology.Level level : topologyIn(file, node).levels()) {
            for (FenceDevice device : level.devices()) {
                try {
                    if (!parameters.has("name") || device.id().equals(idIn(parameters))) {
                        requireOwnTarget(file, device);
                        answers.add(ask(device, level));
                    }
                } catch (HaException failure) {
                    failures.add(String.valueOf(failure.getMessage()));
                }
            }
        }
        HaException.require(failures.isEmpty(), String.join("\n", failures));
        if (answers.isEmpty()) {
            throw missing(file, idIn(parameters));
        }
        boolean isOn = answers.stream()
                .anyMatch(answer -> answer.path("power").asText().equals("on"));
        ObjectNode json = ApiJson.object()
                .put("node", node)
                .put("agent", answers.getFirst().path("agent").asText())
                .put("power", isOn ? "on" : "off");
        json.putArray("devices").addAll(answers);
        return json;
    }

    private ObjectNode ask(FenceDevice device, FenceTopology.Level level) {
        if (!level.missing().isEmpty()) {
            throw new HaException("the " + device + ' ' + FenceDeviceState.INCOMPLETE.description() + "; add it with"
                    + " 'ha-manager fence-device set " + device.node() + " --name "
                    + level.missing().getFirst() + "'");
        }
        requireSuitable(device.agent());
        boolean isOn;
        try {
            isOn = host.agents().isOn(device);
        } catch (IOException e) {
            throw new HaException("the " + device + " does not answer: " + e.getMessage(), e);
        }
        // The agent can take long enough for the node to have left.
        if (!isOn && ClusterMembers.read(host.files()).presence().getOrDefault(device.node(), false)) {
            throw new HaException(
                    "the fence device " + (device.name().isEmpty() ? "" : "'" + device.name() + "' ")
                            + "says that node '" + device.node() + "' is off, but the node is a member of the cluster. "
                            + (level.devices().size() > 1
                                    ? "Switch this outlet on again, or correct the device"
                                    : "The device controls another machine, so fencing would let services run twice; correct or remove it now"));
        }
        return ApiJson.object()
                .put("name", device.name().isEmpty() ? null : device.name())
                .put("agent", device.agent())
                .put("power", isOn ? "on" : "off");
    }

    private static HaException missing(SectionFile file, String id) {
        String node = FenceDevice.nodeOf(id);
        String name = FenceDevice.nameOf(id);
        return new HaException("node '" + node + "' has no fence device"
                + (topologyIn(file, node).devices().isEmpty()
                        ? "; 'ha-manager fence-device list' shows those that have one"
                        : (name.isEmpty() ? " without a name" : " '" + name + "'")
                                + "; 'ha-manager fence-device list' shows the values for --name"));
    }
}
