package org.quorate.ha.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The device that can switch a node off.
 *
 * @param agent the name of a program of the package fence-agents, such as {@code fence_ipmilan}
 * @param parameters what the agent reads from its standard input, with the password
 * @param delaySeconds how long a master waits before it switches this node off, if that is set
 */
public record FenceDevice(String node, String agent, Map<String, String> parameters, OptionalInt delaySeconds) {
    public static FenceDevice of(Section section) {
        Map<String, String> parameters =
                new LinkedHashMap<>(AgentParameters.parse(section.get("params").orElse("")));
        section.get("password").ifPresent(password -> parameters.put("password", password));
        return new FenceDevice(
                section.id(),
                section.get("agent").orElse(""),
                parameters,
                section.get("delay").isPresent() ? OptionalInt.of(section.number("delay", 0)) : OptionalInt.empty());
    }

    /** Returns a text that changes when the device is pointed elsewhere. The password has no part in it. */
    public String fingerprint() {
        Map<String, String> target = new TreeMap<>(parameters);
        target.keySet().removeIf(key -> key.contains("passw"));
        return Integer.toHexString((agent + target).hashCode());
    }

    /** Leaves out the parameters, which are secret. */
    @Override
    public String toString() {
        return agent + " of node " + node;
    }
}
