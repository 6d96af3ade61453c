package org.quorate.simulation.lease;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Stands for {@code /etc/pve}. A reader gets the oldest state that the order of changes allows, which is that of its own last write. */
final class Store {
    /** A service in manager_status. */
    record Entry(String sid, int node, long token) {}

    /** The lease that an LRM has announced in lrm_status. */
    record Extension(long extendedAt, long millis) {
        static final Extension NONE = new Extension(0, 0);
    }

    /** What an LRM reads about its node. */
    record View(boolean isToBeFenced, List<Entry> services) {}

    final Set<Integer> fenceRequests = new TreeSet<>();
    final Map<Integer, Extension> extensions = new HashMap<>();
    final Map<String, Entry> services = new TreeMap<>();

    /** Gives the node another service, and returns its id. */
    String add(int node) {
        String sid = "vm:" + (100 + services.size());
        services.put(sid, new Entry(sid, node, 1));
        return sid;
    }

    /** Writes lrm_status, and then reads manager_status. */
    View barrier(int node, Extension extension) {
        extensions.put(node, extension);
        return new View(fenceRequests.contains(node), servicesOn(node));
    }

    void recover(int node, int target) {
        servicesOn(node).forEach(each -> services.put(each.sid(), new Entry(each.sid(), target, each.token() + 1)));
        fenceRequests.remove(node);
    }

    private List<Entry> servicesOn(int node) {
        return services.values().stream().filter(each -> each.node() == node).toList();
    }
}
