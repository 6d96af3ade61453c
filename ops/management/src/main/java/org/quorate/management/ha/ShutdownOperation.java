package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ShutdownOrder;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Orders all present nodes to stop their services and to power off. It does not wait for them. */
record ShutdownOperation(HaFiles files, HaHost host, OperatorConsole console) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 120;

    /** Returns the nodes that power off, those that are absent and do not, and the timeout. */
    ObjectNode order(ValidatedParameters parameters) {
        if (!files.members.isQuorate()) {
            throw new HaException(
                    "cannot shut the cluster down, because this node has no quorum; run 'poweroff' on each node");
        }
        if (files.store.readResources().bySid().isEmpty()) {
            throw new HaException(
                    "the cluster has no HA resource, so nothing would fail over; run 'poweroff' on each node");
        }
        int timeout = parameters.number("timeout", DEFAULT_TIMEOUT_SECONDS);
        ObjectNode result = ApiJson.object().put("timeout", timeout);
        result.putArray("nodes");
        result.putArray("absent");
        files.change("cannot shut the cluster down: ", () -> {
            SortedMap<String, String> boots = new TreeMap<>();
            // The wait for the lock can be long enough for a node to join.
            ClusterMembers.read(host.files()).presence().forEach((node, isPresent) -> {
                if (isPresent) {
                    boots.put(node, bootOfRunningManager(node));
                }
                result.withArrayProperty(isPresent ? "nodes" : "absent").add(node);
            });
            files.store.writeShutdownOrder(new ShutdownOrder(host.clock().epochSeconds(), timeout, boots));
        });
        try {
            host.clusterLog().notice("HA: the shutdown of the whole cluster was ordered");
        } catch (IOException e) {
            console.warn("writing cluster log failed: " + e.getMessage());
        }
        return result;
    }

    /** A node without a manager would stay up, lose quorum, and have its services killed. */
    private String bootOfRunningManager(String node) {
        LrmStatus lrm = files.requiredLrmStatus(node);
        GuardReport guard = lrm.guard();
        if (lrm.equals(LrmStatus.MISSING)) {
            throw withoutManager(node, "has never reported; start quorate-ha there");
        }
        if (guard == null || guard.boot().isEmpty()) {
            throw withoutManager(
                    node,
                    "is that of Proxmox VE or an older release; install this release there and restart quorate-ha");
        }
        if ((guard.lease() != null && guard.lease().isDetached())
                || lrm.mode() == LrmMode.RESTART
                || lrm.mode() == LrmMode.SHUTDOWN) {
            throw withoutManager(node, "is stopping or stopped; start quorate-ha there");
        }
        long age = host.clock().epochSeconds() - lrm.timestamp();
        if (age > HaStatusEntries.MAX_AGE_SECONDS) {
            throw withoutManager(node, "has not reported for " + age + " s; check quorate-ha and the clock there");
        }
        return guard.boot();
    }

    private static HaException withoutManager(String node, String problem) {
        return new HaException("the HA manager of node '" + node + "' " + problem);
    }
}
