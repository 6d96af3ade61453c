package org.quorate.management.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.store.PveStore;
import org.quorate.management.host.EtcPve;

/** Carries out maintenance commands. A service that has moved runs one round later. */
final class FakeHaMaster {
    private static final Path STATUS = EtcPve.ROOT.resolve(PveStore.MANAGER_STATUS);
    private static final Path COMMANDS = EtcPve.ROOT.resolve("ha/crm_commands");

    private FakeHaMaster() {}

    static ManagerStatus status(FakeNode node) {
        return ManagerStatusJson.parse(node.files.content(STATUS));
    }

    /** Does a round of the master and of the LRMs, which report as Proxmox's do. */
    static void round(FakeCluster cluster) {
        List<FakeNode> members = cluster.nodes.stream()
                .filter(node -> node.pmxcfs.isWritable() && node.pmxcfs.isInClusterMode())
                .toList();
        if (members.isEmpty()
                || members.getFirst().files.content(FakeHaManager.RESOURCES).isEmpty()) {
            return;
        }
        FakeFiles files = members.getFirst().files;
        ManagerStatus status = status(members.getFirst());
        status.timestamp = cluster.now().getEpochSecond();
        // Several services stand for one group, which the real master moves back only on a command.
        boolean returns = status.services.size() == 1 || files.content(COMMANDS).startsWith("migrate ");
        files.content(COMMANDS)
                .lines()
                .filter(line -> line.contains("maintenance"))
                .forEach(line -> status.maintenanceRequests.put(
                        line.substring(line.indexOf(' ') + 1), line.startsWith("enable")));
        members.forEach(node -> status.nodes.put(
                node.label, status.isMaintenanceRequested(node.label) ? NodeState.MAINTENANCE : NodeState.ONLINE));
        status.services.values().forEach(entry -> place(entry, status, returns));
        try {
            files.write(COMMANDS, "");
            files.write(STATUS, ManagerStatusJson.format(status));
            for (FakeNode node : members) {
                files.write(
                        EtcPve.ROOT.resolve(PveStore.lrmStatusPath(node.label)),
                        "{\"state\": \"active\", \"timestamp\": " + status.timestamp + '}');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void place(ServiceEntry entry, ManagerStatus status, boolean returns) {
        String from = entry.node;
        if (!status.isOnline(from)) {
            entry.maintenanceNode = from;
            entry.node = status.nodes.keySet().stream()
                    .filter(status::isOnline)
                    .findFirst()
                    .orElse(from);
        } else if (returns && entry.maintenanceNode != null && status.isOnline(entry.maintenanceNode)) {
            entry.node = entry.maintenanceNode;
            entry.maintenanceNode = null;
        }
        entry.running = entry.node.equals(from);
    }
}
