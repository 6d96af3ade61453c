package org.quorate.ha.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * A device that can switch a node off. The unnamed device of a node is the section {@code node: NODE}, and is always enough by itself.
 * All others are sections {@code device: NODE.NAME}. Earlier releases skip those, and so never take half of a pair for proof.
 *
 * @param id {@code NODE} or {@code NODE.NAME}
 * @param agent the name of a program of the package fence-agents, such as {@code fence_ipmilan}
 * @param parameters what the agent reads from its standard input, with the password
 * @param delaySeconds how long a master waits before it switches this node off, if that is set
 * @param partners the names of the node's devices that must be off together with this one
 */
public record FenceDevice(
        String id, String agent, Map<String, String> parameters, OptionalInt delaySeconds, List<String> partners) {
    public static FenceDevice of(Section section) {
        Map<String, String> parameters =
                new LinkedHashMap<>(AgentParameters.parse(section.get("params").orElse("")));
        section.get("password").ifPresent(password -> parameters.put("password", password));
        return new FenceDevice(
                section.id(),
                section.get("agent").orElse(""),
                parameters,
                section.get("delay").isPresent() ? OptionalInt.of(section.number("delay", 0)) : OptionalInt.empty(),
                PropertyValues.list(section.get("with").orElse("")));
    }

    /** Returns the id of a node's device. The name is empty for the unnamed one. */
    public static String idOf(String node, String name) {
        return name.isEmpty() ? node : node + '.' + name;
    }

    public static String nodeOf(String id) {
        return id.split("\\.", 2)[0];
    }

    /** Returns the name in an id, which is empty for the unnamed device. */
    public static String nameOf(String id) {
        return id.contains(".") ? id.substring(id.indexOf('.') + 1) : "";
    }

    /** Returns how messages refer to a device, such as {@code fence device 'pdu' of node 'node2'}. */
    public static String titleOf(String id) {
        return "fence device " + (nameOf(id).isEmpty() ? "" : "'" + nameOf(id) + "' ") + "of node '" + nodeOf(id) + "'";
    }

    public String node() {
        return nodeOf(id);
    }

    public String name() {
        return nameOf(id);
    }

    /** Returns whether either of two devices of one node names the other as a partner. */
    boolean isPairedWith(FenceDevice other) {
        return partners.contains(other.name()) || other.partners.contains(name());
    }

    /** Returns whether both devices have the same agent and parameters, apart from the password. */
    boolean hasTargetOf(FenceDevice other) {
        return agent.equals(other.agent) && !target().isEmpty() && target().equals(other.target());
    }

    private Map<String, String> target() {
        Map<String, String> target = new TreeMap<>(parameters);
        target.keySet().removeIf(key -> key.contains("passw"));
        return target;
    }

    /**
     * Returns a text that changes when the device is pointed elsewhere. The password has no part in it, so that it can be corrected while
     * the node is lost.
     */
    public String fingerprint() {
        return Integer.toHexString((agent + target()).hashCode());
    }

    /** Leaves out the parameters, which are secret. */
    @Override
    public String toString() {
        return titleOf(id);
    }
}
