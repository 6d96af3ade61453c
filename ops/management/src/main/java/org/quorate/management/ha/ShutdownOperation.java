package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ShutdownOrder;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/**
 * Orders all present nodes to stop their services and to power off, and does not wait for them. Nobody reads a refusal in the hook of a
 * UPS, so this node is told first, and whatever keeps the order from the others is only a warning.
 */
record ShutdownOperation(HaHost host, OperatorConsole console, int timeout, int deadline) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 120;

    /** The last third of the time until the deadline is left for the shutdown of the operating system. */
    static ShutdownOperation of(HaHost host, OperatorConsole console, ValidatedParameters parameters) {
        int deadline = parameters.number("deadline", 0);
        int limit = deadline == 0 ? Integer.MAX_VALUE : Math.ceilDiv(2 * deadline, 3);
        int timeout = parameters.number("timeout", deadline == 0 ? DEFAULT_TIMEOUT_SECONDS : limit);
        return new ShutdownOperation(host, console, Math.min(timeout, limit), deadline);
    }

    /** Returns the nodes that power off, those that do not get the order, and the timeout. */
    ObjectNode order() throws OperationException {
        try {
            host.power().shutDown("", timeout, deadline);
        } catch (IOException e) {
            throw new OperationException(
                    "cannot shut this node down: " + OperationException.of(e).text());
        }
        ObjectNode result = ApiJson.object().put("timeout", timeout);
        result.putArray("nodes");
        result.putArray("absent");
        try {
            HaFiles.use(host, console, files -> orderOthers(files, result));
            host.clusterLog().notice("HA: the shutdown of the whole cluster was ordered");
        } catch (IOException e) {
            console.warn("warning: " + OperationException.of(e).text());
        }
        return result;
    }

    private void orderOthers(HaFiles files, ObjectNode result) {
        SortedMap<String, String> boots = writeOrder(files);
        files.members.presence().forEach((node, isPresent) -> {
            boolean isOrdered = isPresent && (node.equals(files.members.localNode()) || tell(node, boots));
            result.withArrayProperty(isOrdered ? "nodes" : "absent").add(node);
        });
    }

    /** Quorate's managers also read the order from a file, which reaches a node whose API is down. */
    private SortedMap<String, String> writeOrder(HaFiles files) {
        SortedMap<String, String> boots = new TreeMap<>();
        if (!files.members.isQuorate()) {
            return boots;
        }
        try {
            files.members
                    .presence()
                    .forEach((node, isPresent) -> bootOfRunningManager(files, node)
                            .filter(_ -> isPresent)
                            .ifPresent(boot -> boots.put(node, boot)));
            files.store.writeShutdownOrder(new ShutdownOrder(host.clock().epochSeconds(), timeout, deadline, boots));
        } catch (HaException e) {
            console.warn("warning: cannot write the order for the HA managers: " + e.getMessage());
            boots.clear();
        }
        return boots;
    }

    /** A manager waits for each node that the file lists, so it lists none whose manager would never answer. */
    private Optional<String> bootOfRunningManager(HaFiles files, String node) {
        LrmStatus lrm = files.requiredLrmStatus(node);
        return Optional.ofNullable(lrm.guard())
                .filter(guard -> guard.lease() == null || !guard.lease().isDetached())
                .filter(_ -> host.clock().epochSeconds() - lrm.timestamp() <= HaStatusEntries.MAX_AGE_SECONDS)
                .map(GuardReport::boot)
                .filter(boot -> !boot.isEmpty());
    }

    /** Returns whether the node has the order, by its API or by the file. */
    private boolean tell(String node, SortedMap<String, String> boots) {
        try {
            host.power().shutDown(node, timeout, deadline);
            return true;
        } catch (IOException e) {
            if (!boots.containsKey(node)) {
                console.warn("warning: cannot tell node '" + node + "', so run this command or 'poweroff' there: "
                        + OperationException.of(e).text());
            }
            return boots.containsKey(node);
        }
    }
}
