package org.quorate.cli.local;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import org.quorate.cli.localcluster.ScaledClock;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.store.PveStore;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;

/** The operations on the HA manager of a local cluster that several commands share. */
final class LocalHaCluster {
    static final String SAMPLE = "systemd:sample.service";

    /** After its start or a change of the membership, pmxcfs refuses writes until it has synchronized. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private interface Attempt {
        void run() throws IOException, RefusedException;
    }

    private final LocalClusterDirectory directory;

    LocalHaCluster(LocalClusterDirectory directory) {
        this.directory = directory;
    }

    /** Returns whether the cluster was started with {@code --ha}. */
    boolean isEnabled() {
        return directory.nodes().stream().anyMatch(node -> node.ha().wasStarted());
    }

    ScaledClock clock() {
        return ScaledClock.forNodes(directory.nodes().size());
    }

    /** Returns the nodes that have quorum. */
    List<LocalClusterDaemon> quorate() {
        return LocalClusterSnapshot.of(directory).rows().stream()
                .filter(row -> row.status() != null && row.status().quorate())
                .map(LocalClusterSnapshot.Row::node)
                .toList();
    }

    /** Returns the HA files as this node sees them. */
    PveStore store(LocalClusterDaemon node) {
        return new PveStore(node.files().clusterFileSystem(), Map::of, new ScaledClock(1), System.err::println);
    }

    /** Adds the sample service, unless it exists. */
    void addSample() throws CommandFailure, InterruptedException {
        PveStore store = store(directory.nodes().getFirst());
        retry(
                "add " + SAMPLE,
                () -> store.locked(() -> {
                    SectionFile units = store.read(SectionFormat.UNITS);
                    if (units.get(SAMPLE).isEmpty()) {
                        store.write(units.with(Section.of(ServiceIds.UNIT_TYPE, ServiceIds.name(SAMPLE))));
                    }
                }));
    }

    /** Frees the locks of an earlier run, so that the new daemons need not wait for them. No HA daemon may be running. */
    void freeAllLocks() throws CommandFailure, InterruptedException {
        retry("free the HA locks", () -> freeLocks(directory.nodes().getFirst(), _ -> true));
    }

    /**
     * Does what {@code ha-manager confirm-off} does for a node that was killed, and frees its locks.
     *
     * @return false if no other partition has quorum
     */
    boolean confirmOff(LocalClusterDaemon killed) throws CommandFailure, InterruptedException {
        List<LocalClusterDaemon> present = quorate();
        Optional<LocalClusterDaemon> survivor = present.stream().findFirst();
        if (survivor.isPresent()) {
            retry("confirm that " + killed.name() + " is off", () -> {
                freeLocks(survivor.get(), lock -> lock.writer() == killed.id());
                store(survivor.get())
                        .confirmOff(
                                killed.name(),
                                "quorate kill",
                                survivor.get().name(),
                                Machine.PLAIN.bootId(),
                                present.stream().map(LocalClusterDaemon::name).toList());
            });
        }
        return survivor.isPresent();
    }

    private static void freeLocks(LocalClusterDaemon through, Predicate<Listing.Line> chosen)
            throws IOException, RefusedException {
        if (through.files().clusterFileSystem().modificationTime("priv/lock").isEmpty()) {
            return;
        }
        try (FileSystemClient client = through.files().connect()) {
            for (Listing.Line lock : client.list("priv/lock")) {
                if (lock.path().matches("priv/lock/(ha_.*|domain-ha)") && chosen.test(lock)) {
                    client.remove(lock.path());
                }
            }
        }
    }

    private static void retry(String what, Attempt attempt) throws CommandFailure, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                attempt.run();
                return;
            } catch (IOException | RefusedException | HaException failed) {
                if (System.nanoTime() - deadline > 0) {
                    throw new CommandFailure("cannot " + what + ": " + failed.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(200);
            }
        }
    }

    /** Waits until a node that was just started can serve {@code ha-manager}, which picks the first running node. */
    static void awaitFiles(LocalClusterDaemon node) throws CommandFailure, InterruptedException {
        retry("reach the cluster file system of " + node.name(), () -> {
            try (FileSystemClient files = node.files().connect();
                    ControlClient daemon = node.connect(Duration.ofSeconds(1))) {
                if (!node.files().isReady()
                        || files.state().quorate() != daemon.quorumStatus().quorate()) {
                    throw new IOException(
                            "it is still starting; see " + node.files().log());
                }
            } catch (ClusterAccessException unknown) {
                throw new IOException(unknown.getMessage(), unknown);
            }
        });
    }

    /** Asks the node's HA daemons to stop its services and exit, as at a shutdown, and kills what is left after the reset bound. */
    void shutDown(LocalClusterDaemon node) throws CommandFailure, InterruptedException {
        Optional<ProcessHandle> daemons = node.ha().process();
        if (daemons.isPresent()) {
            boolean _ = LocalClusterDaemon.stop(daemons.get(), clock().real(HaTimes.RESET_BOUND));
        }
        kill(node);
    }

    /** Kills the node's HA daemons and services, if it has any. */
    static void kill(LocalClusterDaemon node) throws CommandFailure, InterruptedException {
        try {
            if (node.ha().wasStarted()) {
                node.ha().kill();
            }
        } catch (IOException failed) {
            throw new CommandFailure("cannot kill the HA daemons of " + node.name() + ": " + failed.getMessage());
        }
    }
}
