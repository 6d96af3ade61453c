package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveMount;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.ManagedMountPoint;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.spi.HaAgents;
import org.quorate.management.spi.HostClock;
import org.quorate.management.spi.PmxcfsControl;

/** Runs ha-manager on node1 of three, with a directory as /etc/pve. The guests and the time are those of the recording. */
public final class HaFixture {
    /** Supplies the answers of the nodes to the preflight. */
    Supplier<ClusterFacts> facts = () -> new ClusterFacts(
            new RespondingNode(1, "node1", NodeFacts.unknown("node1", 0, "not collected")), List.of(), null);

    static final long NOW = 1_798_265_044;
    static final String WEB = "systemd:web.service";
    static final String DB = "systemd:db.service";

    /** What a command has printed, and its exit status. */
    public record Result(String out, String err, int status) {}

    final List<String> clusterLog = new ArrayList<>();
    Optional<String> watchdogProblem = Optional.empty();
    List<Integer> ring = List.of(1, 2);
    List<PmxcfsControl.AwaitedNode> awaited = List.of();
    PmxcfsControl.Freshness freshness = new PmxcfsControl.Freshness("", Map.of());
    final Map<String, String> proxmoxVersions = new TreeMap<>();
    Runnable duringPause = () -> {};
    Optional<String> openSharedStorage = Optional.empty();
    HaHost.StorageExaminer storage = (_, _) -> List.of();
    HaHost.UnitExaminer units = (_, _) -> Optional.empty();
    HaHost.AddressExaminer addresses = (_, _) -> false;
    HaHost.Guard guard = HaHost.Guard.NONE;
    Set<String> withoutApi = Set.of();

    /** The node, which is empty for node1, the timeout and the deadline of each shutdown that has begun. */
    final List<String> shutdowns = new ArrayList<>();

    boolean isTerminal;
    boolean answersYes;
    String typedPassword = "";
    final List<FenceDevice> askedDevices = new ArrayList<>();

    /** What every fence device answers, or nothing if none does. */
    Optional<Boolean> power = Optional.of(true);

    private final Path mount;
    private long nanos;

    public HaFixture(Path mount) throws IOException {
        this.mount = mount;
        for (String directory : List.of("priv/lock", "nodes/node1", "nodes/node2", "nodes/node3")) {
            Files.createDirectories(mount.resolve(directory));
        }
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/node1"));
        setMembers(true, true);
        write(".vmlist", """
                {"version": 1, "ids": {"100": {"node": "node1", "type": "qemu"}, "101": {"node": "node1", "type": "qemu"},
                "102": {"node": "node1", "type": "qemu"}, "103": {"node": "node2", "type": "qemu"},
                "200": {"node": "node1", "type": "lxc"}}}""");
    }

    public void setMembers(boolean isQuorate, boolean isNode3Online) throws IOException {
        write(".members", """
                {"nodename": "node1", "version": 1, "cluster": {"name": "c", "version": 1, "nodes": 3, "quorate": %d},
                "nodelist": {"node1": {"id": 1, "online": 1}, "node2": {"id": 2, "online": 1}, "node3": {"id": 3, "online": %d}}}
                """.formatted(isQuorate ? 1 : 0, isNode3Online ? 1 : 0));
    }

    public void write(String file, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(mount.resolve(file).getParent()));
        Files.writeString(mount.resolve(file), text);
    }

    /** Lets Quorate's master run the unit web on node1 and the unit db on node3. */
    public void runWebAndDatabase() throws IOException {
        write("ha/quorate-resources.cfg", "systemd: web.service\n\nsystemd: db.service\n");
        for (String node : List.of("node1", "node2", "node3")) {
            write("nodes/" + node + "/lrm_status", """
                    {"state": "active", "mode": "active", "timestamp": %d, "quorate": {"guard": "armed", "watchdog": 1, "features": 1, "boot": "boot-%s"}}""".formatted(NOW, node));
        }
        ManagerStatus status = new ManagerStatus();
        status.masterNode = "node1";
        status.timestamp = NOW;
        status.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>());
        List.of("node1", "node2", "node3").forEach(node -> status.nodes.put(node, NodeState.ONLINE));
        Map.of(WEB, "node1", DB, "node3").forEach((sid, node) -> {
            ServiceEntry entry = new ServiceEntry(ServiceState.STARTED, node, "uid-" + node);
            entry.running = true;
            entry.runState = RunState.LRM;
            status.services.put(sid, entry);
        });
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
    }

    void changeStatus(Consumer<ManagerStatus> change) throws IOException {
        ManagerStatus status = ManagerStatusJson.parse(read(PveStore.MANAGER_STATUS));
        change.accept(status);
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
    }

    void changeEntry(String sid, Consumer<ServiceEntry> change) throws IOException {
        changeStatus(status -> change.accept(Objects.requireNonNull(status.services.get(sid))));
    }

    /** Lets node3 leave, and its service wait in the state fence. */
    void loseNode3(FenceWait wait) throws IOException {
        setMembers(true, false);
        changeEntry(DB, entry -> entry.state = ServiceState.FENCE);
        changeStatus(status -> {
            status.nodes.put("node3", NodeState.FENCE);
            status.fencing =
                    new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(Map.of("node3", wait)), new TreeSet<>());
        });
    }

    /** Returns the text of a file, or an empty string if it does not exist. */
    String read(String file) throws IOException {
        return LinuxManagedHost.INSTANCE.files().text(mount.resolve(file));
    }

    /** Runs a command line whose words are separated by spaces, except between single quotes. */
    public Result run(String line) {
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        OperatorConsole console = new OperatorConsole() {
            @Override
            public void print(String text) {
                out.append(text).append('\n');
            }

            @Override
            public void warn(String text) {
                err.append(text).append('\n');
            }

            @Override
            public boolean confirms(String question) {
                return answersYes;
            }

            @Override
            public String password(String question) {
                return typedPassword;
            }
        };
        List<String> words = Pattern.compile("'([^']*)'|[^ ]+")
                .matcher(line)
                .results()
                .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                .toList();
        int status = new HaCommandLine(
                        () -> new HaCommandLine.Node(host(), _ -> LoadFigures.NONE),
                        _ -> facts.get(),
                        console,
                        isTerminal)
                .run(words);
        return new Result(out.toString(), err.toString(), status);
    }

    /** Runs a command that must succeed, and returns what it prints. */
    String output(String line) {
        Result result = run(line);
        assertThat(result.status()).as(line + ": " + result.err()).isZero();
        return result.out();
    }

    /** Runs a command that must fail, and returns its error. */
    String refusal(String line) {
        Result result = run(line);
        assertThat(result.status()).as(line + ": " + result.out()).isEqualTo(HaCommandLine.FAILED);
        return result.err();
    }

    HaHost host() {
        HostClock clock = new HostClock() {
            @Override
            public Instant instant() {
                return Instant.ofEpochSecond(NOW);
            }

            @Override
            public long nanoTime() {
                return nanos;
            }

            @Override
            public void pause(Duration time) {
                nanos += time.toNanos();
                duringPause.run();
            }
        };
        return new HaHost(
                new PveMount(new ManagedMountPoint(
                        LinuxManagedHost.INSTANCE.files(), mount, LinuxManagedHost.INSTANCE.random())),
                pmxcfs(),
                clock,
                ZoneOffset.UTC,
                clusterLog::add,
                () -> watchdogProblem,
                () -> ring,
                agents(),
                units,
                addresses,
                storage,
                () -> "boot-node1",
                (node, timeout, deadline) -> {
                    if (withoutApi.contains(node)) {
                        throw new IOException("connection refused");
                    }
                    shutdowns.add(node + " " + timeout + " " + deadline);
                },
                guard);
    }

    private PmxcfsControl pmxcfs() {
        return new PmxcfsControl() {
            @Override
            public void sync(int timeoutSeconds) {
                // These tests cut no power.
            }

            @Override
            public Freshness freshness() {
                return freshness;
            }

            @Override
            public String proxmoxVersion(String node) {
                return proxmoxVersions.getOrDefault(node, "");
            }

            @Override
            public List<AwaitedNode> awaitedNodes() {
                return awaited;
            }

            @Override
            public boolean markQuorumForced() {
                return false;
            }

            @Override
            public boolean acceptStaleFiles() {
                return false;
            }
        };
    }

    private HaAgents agents() {
        return new HaAgents() {
            @Override
            public Optional<String> sharedStorageOf(String sid) {
                return openSharedStorage;
            }

            @Override
            public boolean isExecutable(Path program) {
                return Set.of("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "/usr/sbin/fence_ipmilan")
                        .contains(program.toString());
            }

            @Override
            public boolean isOn(FenceDevice device) throws IOException {
                askedDevices.add(device);
                return power.orElseThrow(() -> new IOException("no route to host"));
            }
        };
    }
}
