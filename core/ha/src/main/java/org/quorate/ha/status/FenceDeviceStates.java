package org.quorate.ha.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology;

/** The results of the tests of fence devices. They are part of manager_status, because a new master cannot test a lost node's devices. */
public final class FenceDeviceStates {
    /** The member for the devices that work. */
    private static final String TESTED = "tested_devices";

    private static final String OTHERS = "other_devices";

    private record Entry(String fingerprint, FenceDeviceState state) {}

    private final SortedMap<String, Entry> byId = new TreeMap<>();

    /** Returns the state of the device as it is configured now. */
    public FenceDeviceState of(FenceDevice device) {
        Entry entry = byId.get(device.id());
        return entry != null && entry.fingerprint().equals(device.fingerprint())
                ? entry.state()
                : FenceDeviceState.UNTESTED;
    }

    /** Returns the states that the master has recorded for the devices of a node, by {@link FenceDevice#id}. */
    public SortedMap<String, FenceDeviceState> ofNode(String node) {
        SortedMap<String, FenceDeviceState> states = new TreeMap<>();
        byId.forEach((id, entry) -> {
            if (FenceDevice.nodeOf(id).equals(node)) {
                states.put(id, entry.state());
            }
        });
        return states;
    }

    /** Returns the complete levels in which the state of every device meets the condition. */
    public List<FenceTopology.Level> levels(FenceTopology topology, Predicate<FenceDeviceState> condition) {
        return topology.levels().stream()
                .filter(level -> level.missing().isEmpty()
                        && level.devices().stream().map(this::of).allMatch(condition))
                .toList();
    }

    /** Returns whether {@link #levels} finds any. */
    public boolean hasLevel(FenceTopology topology, Predicate<FenceDeviceState> condition) {
        return !levels(topology, condition).isEmpty();
    }

    public void put(FenceDevice device, FenceDeviceState state) {
        byId.put(device.id(), new Entry(device.fingerprint(), state));
    }

    /** Forgets all other devices, and records those that are new or changed as untested. */
    public void retain(List<FenceDevice> configured) {
        byId.keySet().retainAll(configured.stream().map(FenceDevice::id).toList());
        configured.forEach(device -> put(device, of(device)));
    }

    void putAll(FenceDeviceStates other) {
        byId.putAll(other.byId);
    }

    void read(JsonNode report) {
        report.path(TESTED)
                .forEachEntry(
                        (id, fingerprint) -> byId.put(id, new Entry(fingerprint.asText(), FenceDeviceState.TESTED)));
        report.path(OTHERS).forEachEntry((id, entry) -> {
            FenceDeviceState state =
                    Json.keyword(FenceDeviceState.class, entry.path("state")).orElse(FenceDeviceState.UNTESTED);
            byId.put(id, new Entry(entry.path("fingerprint").asText(), state));
        });
    }

    void write(ObjectNode report) {
        byId.forEach((id, entry) -> {
            if (entry.state() == FenceDeviceState.TESTED) {
                report.withObjectProperty(TESTED).put(id, entry.fingerprint());
            } else {
                report.withObjectProperty(OTHERS)
                        .putObject(id)
                        .put("fingerprint", entry.fingerprint())
                        .put("state", entry.state().word());
            }
        });
    }
}
