package org.quorate.agent.acts;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.HaHost;
import org.quorate.management.linux.LinuxHaAgents;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.spi.PmxcfsControl;

/** The /etc/pve of three nodes, in memory. vm:100 runs on n1, and ct:101 on n2. */
final class FakeHaFiles implements ClusterFileSystem, PmxcfsControl {
    final Map<String, String> texts = new TreeMap<>();

    FakeHaFiles() {
        long now = Instant.now().getEpochSecond();
        write(".members", """
                {"nodename": "n1", "cluster": {"quorate": 1},
                 "nodelist": {"n1": {"online": 1}, "n2": {"online": 1}, "n3": {"online": 1}}}""");
        write(".vmlist", """
                {"ids": {"100": {"node": "n1", "type": "qemu"}, "101": {"node": "n2", "type": "lxc"}}}""");
        write("ha/resources.cfg", "vm: 100\n\nct: 101\n");
        write(PveStore.MANAGER_STATUS, """
                {"master_node": "n2", "timestamp": %d, "node_status": {"n1": "online", "n2": "online", "n3": "online"},
                 "service_status": {"vm:100": {"state": "started", "node": "n1", "running": 1, "uid": "a"},
                                    "ct:101": {"state": "started", "node": "n2", "running": 1, "uid": "b"}}}""".formatted(now));
        for (String node : List.of("n1", "n2", "n3")) {
            write("nodes/" + node + "/lrm_status", """
                    {"state": "active", "mode": "active", "timestamp": %d, "results": {}}""".formatted(now));
        }
    }

    HaHost host() {
        return new HaHost(
                this,
                this,
                LinuxManagedHost.INSTANCE.time(),
                ZoneOffset.UTC,
                _ -> {},
                Optional::empty,
                List::of,
                new LinuxHaAgents(),
                (_, _) -> Optional.empty(),
                (_, _) -> false,
                (_, _) -> List.of(),
                () -> "boot",
                HaHost.Power.NONE,
                HaHost.Guard.NONE);
    }

    void setStatus(Consumer<ManagerStatus> change) {
        ManagerStatus status =
                ManagerStatusJson.parse(read(PveStore.MANAGER_STATUS).orElseThrow());
        change.accept(status);
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
    }

    @Override
    public Optional<String> read(String path) {
        return Optional.ofNullable(texts.get(path));
    }

    @Override
    public void write(String path, String content) {
        texts.put(path, content);
    }

    @Override
    public void rename(String from, String to) {
        throw new AssertionError("no action renames a file");
    }

    @Override
    public void delete(String path) {
        texts.remove(path);
    }

    @Override
    public boolean createDirectory(String path) {
        return true;
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return OptionalLong.empty();
    }

    @Override
    public void setModificationTime(String path, long seconds) {}

    @Override
    public String proxmoxVersion(String node) {
        return "";
    }

    @Override
    public void sync(int timeoutSeconds) {}

    @Override
    public PmxcfsControl.Freshness freshness() {
        return new PmxcfsControl.Freshness("", Map.of());
    }

    @Override
    public List<PmxcfsControl.AwaitedNode> awaitedNodes() {
        return List.of();
    }

    @Override
    public boolean markQuorumForced() {
        return false;
    }

    @Override
    public boolean acceptStaleFiles() {
        return false;
    }
}
