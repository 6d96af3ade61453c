package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiClient;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.api.NodeReconciler;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.join.JoinRecoveryLog;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.rolling.RollingRunner;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.x509.Pem;

/** A simulated machine with the package installed. */
final class FakeNode {
    static final Duration BOOT_TIME = Duration.ofSeconds(30);
    static final Duration RESET_TIME = Duration.ofSeconds(3);

    private static final Duration IDLE_UPKEEP = Duration.ofSeconds(60);
    private static final Map<String, String> FINGERPRINTS = new ConcurrentHashMap<>();

    /** A command line of {@code pvecm}. */
    @FunctionalInterface
    interface Command {
        void run(ManagedHost managedHost, OperatorConsole operator) throws IOException;
    }

    final FakeCluster cluster;
    /** Identifies the machine, also after it has been renamed. */
    final String label;

    List<IpAddress> addresses;
    final NavigableMap<String, FakeFileEntry> disk;
    final FakeFiles files = new FakeFiles(this, this);
    final FakePmxcfs pmxcfs = new FakePmxcfs(this);
    final FakeSystemd units = new FakeSystemd(this);
    final FakeHaManager ha = new FakeHaManager(this);
    final FakeRollingJobs jobs = new FakeRollingJobs(this);
    final FakeEnvironment environment = new FakeEnvironment(this);
    final Map<Path, Object> locks = new HashMap<>();
    final List<FakeNetwork.Socket> sockets = new ArrayList<>();
    final List<FakeProcess> processes = new ArrayList<>();
    String hostName = "";
    boolean isOn;
    /** The value is false for a corosync that ignores {@code totem.secondary_keyfile}. */
    boolean supportsSecondaryKey = true;

    /** Whether the port proves the keys. Neither pveproxy nor an impostor does. */
    boolean givesProofs = true;

    /** The ids of the running containers. */
    final Set<String> containers = new HashSet<>();

    @Nullable
    FakeCorosync corosync;

    private @Nullable FakeProcess service;
    private @Nullable FakeProcess inspector;
    private @Nullable NodeReconciler nodeReconciler;
    private boolean isInUpkeep;
    private long changesAtUpkeep = -1;
    private Instant nextUpkeep = Instant.MIN;
    private String fingerprint = "self-signed";

    FakeNode(FakeCluster cluster, String label, List<IpAddress> addresses, NavigableMap<String, FakeFileEntry> disk) {
        this.cluster = cluster;
        this.label = label;
        this.addresses = addresses;
        this.disk = disk;
    }

    /** Gives the machine the disk of a new installation. */
    void install(String name) {
        for (String directory :
                List.of("/etc/pve", "/etc/corosync", "/etc/cron.d", "/run/pve-cluster", "/var/lib/pve-cluster")) {
            putDirectory(directory);
        }
        put("/etc/hostname", name + '\n');
        put(FakeHaManager.BOOT_ID, "boot-" + label);
        put("/etc/hosts", "127.0.0.1 localhost\n");
        put("/etc/ssh/sshd_config", "#PermitRootLogin prohibit-password\n");
        put("/etc/ssh/ssh_host_rsa_key.pub", "ssh-rsa AAAAhost" + label + '\n');
        put("/root/.ssh/authorized_keys", "ssh-rsa AAAAadmin" + label + " admin@desk\n");
    }

    /** Writes a file to the disk, with its directories. */
    void put(String path, String content) {
        putDirectory(path.substring(0, path.lastIndexOf('/')));
        disk.put(path, FakeFileEntry.file(content, cluster.now()));
        cluster.onDiskChange(path);
    }

    private void putDirectory(String path) {
        if (!path.isEmpty() && disk.putIfAbsent(path, FakeFileEntry.directory(label, cluster.now())) == null) {
            putDirectory(path.substring(0, path.lastIndexOf('/')));
        }
    }

    ConfSummary confOnDisk() {
        return ConfSummary.of(files.content(StandardPaths.COROSYNC_CONF));
    }

    /** @param catchesUp false saves time where the machine is known to have the newest corosync.conf */
    void boot(boolean catchesUp) {
        isOn = true;
        hostName = files.content(Path.of("/etc/hostname")).strip();
        disk.subMap("/run/pve-cluster/", "/run/pve-cluster0").clear();
        pmxcfs.start();
        ha.start();
        boolean _ = units.startCorosync(catchesUp);
    }

    void switchOff() {
        isOn = false;
        processes.forEach(FakeProcess::die);
        processes.clear();
        jobs.kill();
        fingerprint = "self-signed";
        ha.stop();
        pmxcfs.stop();
        units.stop("corosync");
    }

    void cutPower(Duration downtime) {
        console(false).print("[the power is cut]");
        cluster.checker.onPowerCut(this);
        switchOff();
        cluster.after(downtime, () -> boot(true));
    }

    /** Returns the process of quorate-api, which systemd restarts if it was killed. */
    FakeProcess service() {
        if (service == null || service.isDead()) {
            service = new FakeProcess(this, FakeProcess.Role.SERVICE);
            nodeReconciler = new NodeReconciler(service.managedHost, rollingRunner(service), console(false));
            nextUpkeep = Instant.MIN;
        }
        return service;
    }

    /** In its own turn, faults strike every call of the runner, as they strike those of a request. */
    private NodeReconciler.BackgroundJob rollingRunner(FakeProcess process) {
        RollingRunner runner = new RollingRunner(process.managedHost, () -> cluster.inspection, console(false));
        return () -> {
            int exposure = RollingState.parse(files.content(RollingFile.PATH))
                            .filter(state -> state.node().equals(hostName))
                            .isPresent()
                    ? 1
                    : 0;
            process.requests += exposure;
            try {
                runner.run();
            } finally {
                process.requests -= exposure;
            }
        };
    }

    /** Returns a view of this machine in which no fault strikes. */
    ManagedHost inspector() {
        if (inspector == null || inspector.isDead()) {
            inspector = new FakeProcess(this, FakeProcess.Role.UNIT);
        }
        return inspector.managedHost;
    }

    /** Runs the real {@link NodeReconciler}. To save time it is skipped for up to a minute while nothing changes in the cluster. */
    void runUpkeep() {
        if (!isOn || isInUpkeep) {
            return;
        }
        ha.autostart();
        ha.report();
        FakeProcess _ = service();
        if (changesAtUpkeep == cluster.changes && cluster.now().isBefore(nextUpkeep)) {
            return;
        }
        changesAtUpkeep = cluster.changes;
        nextUpkeep = cluster.now().plus(IDLE_UPKEEP);
        isInUpkeep = true;
        try {
            Objects.requireNonNull(nodeReconciler).run();
            copySshKeys();
        } catch (FakeProcess.Killed killed) {
            console(false).print("[the service is killed]");
        } finally {
            isInUpkeep = false;
        }
    }

    /** Stands in for pmxcfs, which keeps the copy of the cluster's keys up to date. */
    private void copySshKeys() {
        try {
            if (isOn && inspector().etcPve().isMounted() && !JoinRecoveryLog.isPending(inspector())) {
                new SshKeys(inspector()).keepCopy();
            }
        } catch (IOException e) {
            console(false).print("[the ssh keys are not copied] " + e);
        }
    }

    /** The service keeps its last certificate while it cannot read another. */
    String servedFingerprint() {
        String pem = files.content(EtcPve.NODES.resolve(hostName).resolve("pve-ssl.pem"));
        if (!pem.isEmpty()) {
            fingerprint = FINGERPRINTS.computeIfAbsent(
                    pem,
                    _ -> ApiClient.fingerprint(
                            Pem.certificates(pem.getBytes(ISO_8859_1)).getFirst()));
        }
        return fingerprint;
    }

    /** Runs a command in a process of its own, and returns whether it reports success. */
    boolean run(Command command) {
        FakeProcess process = new FakeProcess(this, FakeProcess.Role.COMMAND);
        OperatorConsole operator = console(false);
        try {
            command.run(process.managedHost, operator);
            return true;
        } catch (IOException e) {
            operator.warn("[the command fails] " + OperationException.of(e).text());
            return false;
        } catch (FakeProcess.Killed killed) {
            operator.warn("[the command is killed]");
            return false;
        } finally {
            process.die();
        }
    }

    /** Returns an operator who knows the password and confirms nothing. */
    OperatorConsole console(boolean wantsClassic) {
        return new OperatorConsole() {
            @Override
            public void print(String line) {
                cluster.transcript.add(label + ": " + line);
                if (line.contains("internal error")) {
                    throw new AssertionError(line);
                }
            }

            @Override
            public boolean wantsClassic() {
                return wantsClassic;
            }

            @Override
            public String password(String question) {
                return FakeHttps.PASSWORD;
            }
        };
    }
}
