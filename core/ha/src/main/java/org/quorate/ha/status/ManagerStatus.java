package org.quorate.ha.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.StatusVersion;

/** The content of manager_status. The master changes it in place, and everybody else gets a copy by reading the file. */
public final class ManagerStatus {
    public @Nullable String masterNode;

    /** The time of the last write, in seconds since 1970. */
    public @Nullable Long timestamp;

    public final SortedMap<String, NodeState> nodes = new TreeMap<>();
    public final SortedMap<String, ServiceEntry> services = new TreeMap<>();

    /** Whether the operator has requested maintenance, for each node that a command has named. */
    public final SortedMap<String, Boolean> maintenanceRequests = new TreeMap<>();

    /** What else has been requested for each node, as JSON. */
    public final SortedMap<String, Map<String, String>> unknownRequests = new TreeMap<>();

    /** The members that are not known, as JSON. */
    Map<String, String> unknownMembers = Map.of();

    public @Nullable Disarm disarm;

    /** How uneven the load of the online nodes is, from 0 to 1 (spec 75 §6.5). A master before pve-ha-manager 5.2.1 gives none. */
    public @Nullable Double imbalance;

    /** What the masters have not understood, oldest first. */
    public List<NotUnderstood> notUnderstood = List.of();

    /** This is null unless Quorate's master wrote the file. */
    public @Nullable FencingReport fencing;

    public StatusVersion version = StatusVersion.NONE;

    /** Whether the entries are out of date, and the master waits for the nodes to say what they run. No LRM obeys them meanwhile. */
    public boolean isRebuilding;

    public final FenceDeviceStates fenceDevices = new FenceDeviceStates();

    /** The nodes that a fence agent may still switch off, each with the most milliseconds that this can take from the last write. */
    public final SortedMap<String, Long> switchingOff = new TreeMap<>();

    /** Returns a copy that shares nothing changeable with this one. */
    public ManagerStatus copy() {
        ManagerStatus copy = new ManagerStatus();
        copy.masterNode = masterNode;
        copy.timestamp = timestamp;
        copy.nodes.putAll(nodes);
        copy.services.putAll(services);
        copy.services.replaceAll((_, entry) -> entry.copy());
        copy.maintenanceRequests.putAll(maintenanceRequests);
        copy.unknownRequests.putAll(unknownRequests);
        copy.unknownMembers = unknownMembers;
        copy.disarm = disarm;
        copy.imbalance = imbalance;
        copy.notUnderstood = notUnderstood;
        copy.fencing = fencing;
        copy.version = version;
        copy.isRebuilding = isRebuilding;
        copy.fenceDevices.putAll(fenceDevices);
        copy.switchingOff.putAll(switchingOff);
        return copy;
    }

    /** Records it as the last, in place of one with the same text, or of the oldest if the list is full. */
    public void noteNotUnderstood(long atSeconds, String text, String outcome) {
        NotUnderstood added = new NotUnderstood(atSeconds, text, outcome);
        List<NotUnderstood> all = new ArrayList<>(notUnderstood);
        all.removeIf(each -> each.text().equals(added.text()));
        all.add(added);
        notUnderstood = List.copyOf(all.subList(Math.max(0, all.size() - NotUnderstood.MAX_COUNT), all.size()));
    }

    public boolean isMasterReplaceable() {
        return fencing != null && fencing.isReplaceable();
    }

    public NodeState stateOf(String node) {
        return nodes.getOrDefault(node, NodeState.UNKNOWN);
    }

    public boolean isOnline(String node) {
        return stateOf(node) == NodeState.ONLINE;
    }

    public boolean isMaintenanceRequested(String node) {
        return maintenanceRequests.getOrDefault(node, false);
    }

    /** Returns the entries that have this node, by service id. */
    public SortedMap<String, ServiceEntry> servicesOn(String node) {
        SortedMap<String, ServiceEntry> own = new TreeMap<>();
        services.forEach((sid, entry) -> {
            if (entry.node.equals(node)) {
                own.put(sid, entry);
            }
        });
        return own;
    }

    /** Returns how many services need the node's LRM, because they are on the node or move to it. */
    public int activeServicesOf(String node) {
        return (int) services.values().stream()
                .filter(entry -> entry.needsLrmOf(node))
                .count();
    }

    public boolean hasServiceInFence(String node) {
        return services.values().stream()
                .anyMatch(entry -> entry.state == ServiceState.FENCE && entry.node.equals(node));
    }

    /** Returns whether the node must stop renewing its agent lock. */
    public boolean requestsFencingOf(String node) {
        return stateOf(node) == NodeState.FENCE || hasServiceInFence(node);
    }

    /** Returns the nodes whose LRMs have something to do before the master can go on. */
    public SortedSet<String> awaitedNodes(Function<String, LrmStatus> reports) {
        if (isRebuilding) {
            return fencing == null ? new TreeSet<>() : fencing.unprobed();
        }
        SortedSet<String> awaited = new TreeSet<>();
        Map<String, Set<String>> started = new HashMap<>();
        services.forEach((sid, entry) -> {
            // A fence request clears the flag, also if it is withdrawn.
            boolean awaitsStart = entry.state == ServiceState.STARTED
                    && !entry.running
                    && !started.computeIfAbsent(
                                    entry.node, node -> reports.apply(node).startedServices())
                            .contains(sid);
            if (awaitsStart || entry.state.isMove() || entry.state == ServiceState.REQUEST_STOP) {
                awaited.add(entry.node);
            }
        });
        return awaited;
    }
}
