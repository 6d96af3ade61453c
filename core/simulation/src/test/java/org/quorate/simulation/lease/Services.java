package org.quorate.simulation.lease;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Knows where each service really runs. A paused service does not run. */
final class Services {
    private final Timeline time;
    private final Map<String, Integer> places = new HashMap<>();
    private final Map<Integer, Double> lastStops = new HashMap<>();

    Services(Timeline time) {
        this.time = time;
    }

    void start(String sid, int node) {
        Integer other = places.put(sid, node);
        if (other == null) {
            time.note(sid + " runs on node " + node);
        } else if (other != node) {
            throw new Violation("SingleInstance", sid + " runs on the nodes " + other + " and " + node);
        }
    }

    void stop(String sid, int node) {
        if (places.remove(sid, node)) {
            lastStops.put(node, time.now());
        }
    }

    void stopAll(int node) {
        List.copyOf(places.keySet()).forEach(sid -> stop(sid, node));
    }

    boolean runs(String sid) {
        return places.containsKey(sid);
    }

    boolean hasRunSince(int node, double moment) {
        return places.containsValue(node) || lastStops.getOrDefault(node, -1.0) > moment;
    }
}
