package org.quorate.cli.localcluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.daemons.HaDaemon;
import org.quorate.ha.daemons.history.HaHistory;
import org.quorate.ha.daemons.linux.PveClusterView;
import org.quorate.ha.daemons.linux.StatusService;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveLocks;
import org.quorate.ha.store.PveStore;
import org.quorate.host.ProcStat;

/**
 * Runs the CRM, the LRM and the guard of a local node. They are those of a real node, with the safe policy; only the clock, the watchdog, the driver
 * and the path to the files differ. SIGTERM counts as a shutdown of the node.
 */
public final class LocalHaNode {

    /** A local cluster has no guests, and its nodes announce neither a version nor a size. */
    private static final class EmptyStatus implements StatusService {
        @Override
        public Optional<String> nodeValue(String node, String key) {
            return Optional.empty();
        }

        @Override
        public String guestProperties(List<String> names) {
            return "{}";
        }
    }

    private final LocalClusterDaemon node;
    private final ScaledClock clock;

    private LocalHaNode(LocalClusterDaemon node, ScaledClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /**
     * Runs the daemons until they end.
     *
     * @param arguments the node's directory, as {@link LocalHaProcess#start} passes it
     * @return false if one of the daemons has failed
     * @throws IOException if this process was not started in that way
     */
    public static boolean run(List<String> arguments) throws IOException, InterruptedException {
        Path own = Path.of(arguments.size() == 1 ? arguments.getFirst() : "/");
        LocalClusterDirectory directory = LocalClusterDirectory.open(own.resolve(".."));
        LocalClusterDaemon node = directory == null
                ? null
                : directory.nodes().stream()
                        .filter(each -> each.directory().equals(own))
                        .findFirst()
                        .orElse(null);
        if (directory == null || node == null || !leadsProcessGroup()) {
            throw new IOException("this command is internal; use 'quorate up --ha'");
        }
        // Two commands at the same time can start two processes.
        try (FileChannel claim = FileChannel.open(node.directory().resolve("ha.lock"), CREATE, WRITE)) {
            if (claim.tryLock() == null) {
                throw new IOException("the HA manager of " + node.name() + " is already running");
            }
            return new LocalHaNode(node, ScaledClock.forNodes(directory.nodes().size())).run();
        }
    }

    /** The watchdog kills the group that has this process's id. */
    private static boolean leadsProcessGroup() throws IOException {
        ProcStat self = ProcStat.read(Path.of("/proc/self")).orElseThrow(() -> new IOException("/proc is not mounted"));
        return self.processGroup() == ProcessHandle.current().pid();
    }

    private boolean run() throws IOException, InterruptedException {
        SampleDriver driver = new SampleDriver(node);
        // The samples of an earlier process are in another group, which this one's watchdog would not kill.
        LocalClusterDaemon.killAll(driver::processes);
        HaLog crmLog = new LocalHaLog(node, "crm");
        HaLog lrmLog = new LocalHaLog(node, "lrm");
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try (HaHistory history = HaHistory.start(
                node.state().resolve("ha"),
                HaHistory.Writer.MANAGER,
                lrmLog::warn,
                UUID.randomUUID().toString())) {
            LocalGuard guard = new LocalGuard(node, clock, driver, new LocalHaLog(node, "guard"));
            guard.start();
            HaDaemon daemon = HaDaemon.of(
                    environment(history.recordingCrm(crmLog), guard),
                    environment(history.recordingLrm(lrmLog), guard),
                    driver);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                daemon.requestExit(ExitReason.SHUTDOWN);
                Boolean _ = ended.join();
            }));
            return daemon.run(() -> true) != HaDaemon.Outcome.FAILED;
        } finally {
            ended.complete(true);
        }
    }

    private HaEnvironment environment(HaLog log, LocalGuard guard) {
        ClusterFileSystem files =
                new ScaledLockExpiry(node.files().clusterFileSystem(), clock, Locks.agent(node.name()));
        ClusterView view = new PveClusterView(
                node.name(),
                files,
                () -> Members.parseOrNone(files.read(Members.FILE).orElse("")).isInQuorateCluster(),
                node.clientSockets(),
                new EmptyStatus());
        return new HaEnvironment(
                HaPolicy.SAFE,
                view,
                new PveStore(files, view::guestHomes, clock, log::warn),
                new PveLocks(files, clock, log),
                new EmulatedWatchdog(node, ProcessHandle.current().pid(), clock),
                clock,
                log,
                RandomSource.seeded(new SecureRandom().nextLong()),
                guard,
                new Machine() {
                    @Override
                    public String newSecret() {
                        return UUID.randomUUID().toString();
                    }
                });
    }
}
