package org.quorate.diagnosis.fact;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The corosync.conf file on a node's disk.
 *
 * @param settings its keys; empty if the file cannot be parsed
 * @param refusal why corosync cannot start with it on this node; empty if it can
 * @param resolved maps each address in the node list to the numeric address that it resolves to on this node, or to an
 *     empty string if it does not resolve
 * @param keyFingerprint a fingerprint that reveals only whether two authkeys are equal; empty if no key is used or it
 *     cannot be read
 * @param unknownKeys a sentence for each key that seems to be misspelled, without its value; at most {@value #MAX_UNKNOWN_KEYS}
 */
public record ConfigFileFacts(
        String file,
        long changedMs,
        CorosyncSettings settings,
        String refusal,
        Map<String, String> resolved,
        String keyFingerprint,
        List<String> unknownKeys) {
    public static final int MAX_UNKNOWN_KEYS = 8;

    /** Returns a phrase for each id, name or address that the node list contains twice. */
    public List<String> duplicates() {
        Map<String, String> owners = new HashMap<>();
        List<String> twice = new ArrayList<>();
        for (CorosyncSettings.ConfiguredNode configuredNode : settings.nodes()) {
            List<String> marks = new ArrayList<>(List.of("the name " + configuredNode.name()));
            if (configuredNode.id() != 0) {
                marks.add("the id " + configuredNode.id());
            }
            configuredNode.addresses().forEach((link, name) -> {
                String numeric = resolved.getOrDefault(name, "");
                marks.add("the address " + (numeric.isEmpty() ? name : numeric) + " on link " + link);
            });
            for (String mark : marks) {
                String owner = owners.putIfAbsent(mark, configuredNode.name());
                if (owner != null) {
                    twice.add(mark + " twice: for " + owner + " and " + configuredNode.name());
                }
            }
        }
        return twice;
    }
}
