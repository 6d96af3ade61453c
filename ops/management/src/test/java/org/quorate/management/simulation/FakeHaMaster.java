package org.quorate.management.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.host.ProxmoxTaskLog;
import org.quorate.management.host.EtcPve;

/** Carries out maintenance commands. A service that has moved runs one round later. A move that fails is repeated at once, as by Proxmox's master. */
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
                || (members.getFirst().files.content(FakeHaManager.RESOURCES)
                                + members.getFirst().files.content(EtcPve.ROOT.resolve(SectionFormat.UNITS.path())))
                        .isEmpty()) {
            return;
        }
        FakeFiles files = members.getFirst().files;
        ManagerStatus status = status(members.getFirst());
        status.timestamp = cluster.now().getEpochSecond();
        // Several services stand for one group, which the real master moves back only on a command or for a rule.
        boolean returns = status.services.size() == 1
                || !cluster.preferredNode.isEmpty()
                || files.content(COMMANDS).startsWith("migrate ");
        // A node leaves the state of maintenance a round after the request, when its LRM has answered.
        List<String> drained = status.nodes.keySet().stream()
                .filter(status::isMaintenanceRequested)
                .toList();
        files.content(COMMANDS)
                .lines()
                .filter(line -> line.startsWith("cleanup "))
                .forEach(line -> status.services.get(line.substring("cleanup ".length())).failedMove = null);
        files.content(COMMANDS)
                .lines()
                .filter(line -> line.contains("maintenance"))
                .forEach(line -> status.maintenanceRequests.put(
                        line.substring(line.indexOf(' ') + 1), line.startsWith("enable")));
        members.forEach(node -> status.nodes.put(
                node.label,
                status.isMaintenanceRequested(node.label) || drained.contains(node.label)
                        ? NodeState.MAINTENANCE
                        : NodeState.ONLINE));
        Map<String, String> results = new HashMap<>();
        // A test that names the master gets Quorate's managers.
        String own = status.masterNode == null
                ? ""
                : ", \"quorate\": {\"guard\": \"armed\", \"watchdog\": 1, \"features\": 1}";
        try {
            for (var service : status.services.entrySet()) {
                FailedMove failed = service.getValue().failedMove;
                if (failed != null && failed.backoffLeft(service.getKey(), status.timestamp) > 0) {
                    service.getValue().running = true;
                    continue;
                }
                move(
                        cluster,
                        service.getKey(),
                        service.getValue(),
                        targetOf(service.getValue(), status, returns, cluster.preferredNode),
                        results);
            }
            files.write(COMMANDS, "");
            files.write(STATUS, ManagerStatusJson.format(status));
            for (FakeNode node : members) {
                files.write(
                        EtcPve.ROOT.resolve(PveStore.lrmStatusPath(node.label)),
                        "{\"state\": \"active\", \"timestamp\": " + status.timestamp + ", \"results\": {"
                                + results.getOrDefault(node.label, "") + "}" + own + "}");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String targetOf(ServiceEntry entry, ManagerStatus status, boolean returns, String preferred) {
        String from = entry.node;
        if (!status.isOnline(from)) {
            entry.maintenanceNode = from;
            return status.nodes.keySet().stream()
                    .filter(status::isOnline)
                    .findFirst()
                    .orElse(from);
        }
        String home = preferred.isEmpty() ? entry.maintenanceNode : preferred;
        if (returns && home != null && status.isOnline(home)) {
            entry.maintenanceNode = null;
            return home;
        }
        return from;
    }

    private static void move(
            FakeCluster cluster, String sid, ServiceEntry entry, String target, Map<String, String> results)
            throws IOException {
        FakeNode source = cluster.node(entry.node);
        String refusal = cluster.refusedMoves.get(sid);
        entry.running = target.equals(entry.node);
        // A result is that of the present instruction, unless the master has ordered the move again.
        entry.uid = entry.state.isMove() ? "repeated" : "uid";
        if (entry.state.isMove()) {
            entry.state = ServiceState.STARTED;
            entry.target = null;
        }
        if (entry.running) {
            return;
        }
        if (refusal == null) {
            Path file = EtcPve.ROOT.resolve(PveStore.guestPath(sid, entry.node));
            FakeFiles files = cluster.node(target).files;
            if (!ServiceIds.isHostService(sid) && files.exists(file)) {
                Path moved = EtcPve.ROOT.resolve(PveStore.guestPath(sid, target));
                files.createParents(moved);
                files.rename(file, moved);
            }
            entry.node = target;
            return;
        }
        entry.state = ServiceState.RELOCATE;
        entry.target = target;
        results.put(entry.node, "\"uid\": {\"sid\": \"" + sid + "\", \"state\": \"relocate\", \"exit_code\": 1}");
        // A locked guest is refused before there is a task.
        if (!refusal.isEmpty()) {
            failTask(
                    source,
                    sid.startsWith("vm") ? "qmigrate" : "vzmigrate",
                    sid,
                    "ERROR: " + refusal + "\nTASK ERROR: migration aborted\n");
        }
    }

    /** Leaves the log of a task that has begun now. */
    static void failTask(FakeNode node, String type, String sid, String log) {
        String upid = "UPID:%s:0000002A:00000007:%08X:%s:%s:root@pam:"
                .formatted(node.label, node.cluster.now().getEpochSecond(), type, ServiceIds.name(sid));
        node.put(
                ProxmoxTaskLog.of(upid)
                        .orElseThrow()
                        .file(ProxmoxTaskLog.DIRECTORY)
                        .toString(),
                log);
    }
}
