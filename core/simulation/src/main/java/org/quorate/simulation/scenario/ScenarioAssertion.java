package org.quorate.simulation.scenario;

import java.util.List;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.QuorumView;
import org.quorate.simulation.SimulatedNode;

/** A condition that a script asserts about the cluster at an instant. */
public sealed interface ScenarioAssertion {
    /** Returns a clause that says why the condition does not hold, or {@code null} if it holds. */
    @Nullable
    String failure(ScenarioRun run);

    /** Returns the condition in script syntax. */
    String text();

    /** A condition that each of the listed nodes must meet. They must all be running. */
    sealed interface OnNodes extends ScenarioAssertion {
        List<Integer> nodeIds();

        /** Evaluates the condition for one node, with the same result as {@link #failure}. */
        @Nullable
        String failure(SimulatedNode node, QuorumView status);

        @Override
        default @Nullable String failure(ScenarioRun run) {
            for (int id : nodeIds()) {
                SimulatedNode node = run.cluster().node(id);
                String failure =
                        node.isRunning() ? failure(node, node.node().quorumStatus()) : node + " is not running";
                if (failure != null) {
                    return failure;
                }
            }
            return null;
        }
    }

    private static List<Integer> members(QuorumView status) {
        return status.members().stream().map(QuorumView.Voter::nodeId).toList();
    }

    /** Asserts that the nodes have installed a ring that consists of exactly these nodes. */
    record Together(List<Integer> nodeIds) implements OnNodes {
        public Together {
            nodeIds = List.copyOf(nodeIds);
        }

        @Override
        public @Nullable String failure(SimulatedNode node, QuorumView status) {
            List<Integer> members = members(status);
            return new TreeSet<>(members).equals(new TreeSet<>(nodeIds))
                    ? null
                    : node + " is in ring " + status.ringId() + " with " + members;
        }

        @Override
        public String text() {
            return "together " + ScenarioKeywords.list(nodeIds);
        }
    }

    /** Asserts that each of the nodes is quorate, or that none is. */
    record Quorate(boolean expected, List<Integer> nodeIds) implements OnNodes {
        public Quorate {
            nodeIds = List.copyOf(nodeIds);
        }

        @Override
        public @Nullable String failure(SimulatedNode node, QuorumView status) {
            return status.quorate() == expected
                    ? null
                    : node + " is " + (expected ? "not " : "") + "quorate in ring " + status.ringId() + " with "
                            + members(status);
        }

        @Override
        public String text() {
            return (expected ? "" : "not ") + "quorate " + ScenarioKeywords.list(nodeIds);
        }
    }

    /** Asserts that none of the nodes has installed another ring since the given time. */
    record Unchanged(long sinceNanos, List<Integer> nodeIds) implements ScenarioAssertion {
        public Unchanged {
            nodeIds = List.copyOf(nodeIds);
        }

        @Override
        public @Nullable String failure(ScenarioRun run) {
            return run.installations().after(sinceNanos, nodeIds);
        }

        @Override
        public String text() {
            return "unchanged since " + ScenarioValueFormatter.duration(sinceNanos) + " on "
                    + ScenarioKeywords.list(nodeIds);
        }
    }

    /**
     * Asserts that a node's file system has reported timing out its callers while waiting for another node's file
     * system.
     */
    record ReportedUnresponsive(int silent, int nodeId) implements ScenarioAssertion {
        @Override
        public @Nullable String failure(ScenarioRun run) {
            return run.isNamedSilent(silent, nodeId)
                    ? null
                    : "the file system of node " + nodeId + " has not reported waiting for node " + silent;
        }

        @Override
        public String text() {
            return "silent " + silent + " named on " + nodeId;
        }
    }

    /** Asserts that a service runs on one of these nodes, or nowhere if there are none. */
    record ServiceOn(String serviceId, List<Integer> nodeIds) implements ScenarioAssertion {
        public ServiceOn {
            nodeIds = List.copyOf(nodeIds);
        }

        @Override
        public @Nullable String failure(ScenarioRun run) {
            OptionalInt at = run.ha().orElseThrow().service(serviceId).nodeId();
            if (at.isEmpty()) {
                return nodeIds.isEmpty() ? null : serviceId + " does not run";
            }
            return nodeIds.contains(at.getAsInt()) ? null : serviceId + " runs on node " + at.getAsInt();
        }

        @Override
        public String text() {
            return "service " + serviceId + (nodeIds.isEmpty() ? " down" : " on " + ScenarioKeywords.list(nodeIds));
        }
    }

    /** Asserts how often the watchdogs have reset a machine since the run began. */
    record Resets(int count) implements ScenarioAssertion {
        @Override
        public @Nullable String failure(ScenarioRun run) {
            int resets = run.ha().orElseThrow().resets();
            return resets == count ? null : "the number of resets is " + resets;
        }

        @Override
        public String text() {
            return "resets " + count;
        }
    }

    /** Asserts that a counter in a node's statistics exceeds the given value. */
    record CounterAbove(String key, int nodeId, long above) implements ScenarioAssertion {
        @Override
        public @Nullable String failure(ScenarioRun run) {
            SimulatedNode node = run.cluster().node(nodeId);
            if (!node.isRunning()) {
                return node + " is not running";
            }
            CmapValue value = node.node().stats(key).get(key);
            if (value == null) {
                return node + " has no counter " + key;
            }
            return value.asLong() > above ? null : key + " of " + node + " is " + value.asLong();
        }

        @Override
        public String text() {
            return key + " of " + nodeId + " above " + above;
        }
    }
}
