package org.quorate.pmxcfs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.connection.LibqbEndpoint;
import org.quorate.client.service.ConnectedCluster;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Usage;
import org.quorate.host.HeapShrinker;
import org.quorate.host.ServiceProblem;
import org.quorate.host.StandardPaths;
import org.quorate.pmxcfs.cluster.ClusterIdentityFile;
import org.quorate.pmxcfs.cluster.CorosyncConfGuard;
import org.quorate.pmxcfs.cluster.CorosyncConnection;
import org.quorate.pmxcfs.cluster.QdeviceWitnessLink;
import org.quorate.pmxcfs.control.ControlServer;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.pmxcfs.fuse.FuseMount;
import org.quorate.pmxcfs.fuse.MountException;
import org.quorate.pmxcfs.ipc.Pve2IpcServer;
import org.quorate.pmxcfs.owner.FileSystemThread;
import org.quorate.pmxcfs.owner.LocalModeTreeWriter;
import org.quorate.pmxcfs.owner.StoreTickingTreeWriter;
import org.quorate.pmxcfs.owner.WallClock;
import org.quorate.pmxcfs.rrd.RrdFileWriter;
import org.quorate.pmxcfs.store.DatabaseException;
import org.quorate.pmxcfs.store.SpoolFile;
import org.quorate.pmxcfs.store.WalBackedDatabase;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/**
 * Holds the components of a running file system: the database, the owner thread, the connection to corosync and the
 * mount.
 */
final class PmxcfsServices implements AutoCloseable {
    private static final Duration CONNECT_PATIENCE = Duration.ofSeconds(2);
    private static final Duration CALL_PATIENCE = Duration.ofSeconds(10);

    /** An exchange uses the disk only if it would otherwise need clearly more memory than a full tree. */
    private static final long SPOOL_ABOVE_BYTES = Usage.BYTES + (8 << 20);

    private final PmxcfsLogger log;
    private final PmxcfsStorage storage;
    private final FileSystemThread thread;
    private final @Nullable ReplicatedTreeWriter replication;
    private final @Nullable CorosyncConnection connection;
    private final @Nullable CorosyncConfSync configuration;
    private @Nullable ControlServer tools;
    private @Nullable FuseMount mount;
    private @Nullable Pve2IpcServer pve2IpcServer;
    private @Nullable RrdFileWriter samples;
    private @Nullable DatabaseFlushOnOpen readers;
    private @Nullable SshKeysCopier sshKeys;
    private final AtomicReference<@Nullable Throwable> failure;
    private boolean closed;
    private boolean hasClosedDatabase;

    private PmxcfsServices(
            PmxcfsLogger log,
            PmxcfsStorage storage,
            FileSystemThread thread,
            @Nullable ReplicatedTreeWriter replication,
            @Nullable CorosyncConnection connection,
            @Nullable CorosyncConfSync configuration,
            AtomicReference<@Nullable Throwable> failure) {
        this.log = log;
        this.storage = storage;
        this.replication = replication;
        this.thread = thread;
        this.connection = connection;
        this.configuration = configuration;
        this.failure = failure;
        storage.startSyncs(thread::execute, failure::set);
    }

    /** Performs steps 8 to 14 of spec 60 §1.3. */
    static PmxcfsServices start(
            PmxcfsOptions options,
            LocalNodeIdentity node,
            Owner owner,
            PmxcfsRuntimeFiles files,
            HeapShrinker heap,
            PmxcfsLogger log)
            throws PmxcfsStartException {
        int pid = (int) ProcessHandle.current().pid();
        NodeStatus status = new NodeStatus(node.name(), System.currentTimeMillis() / 1000, pid, log);
        boolean isNew = !Files.exists(files.database());
        PmxcfsStorage storage = open(files.database(), options.databaseLag(), log);
        PmxcfsServices running;
        try {
            Tree tree = load(storage.database(), files.database(), log);
            if (isNew && !options.local()) {
                importConfiguration(tree, options.corosyncConf(), log);
            }
            if (!isConfigured(tree) && ClusterId.of(tree).isEmpty()) {
                generateClusterId(tree, log);
            }
            running = run(options, node, pid, tree, isNew, status, storage, files.database(), heap, log);
        } catch (PmxcfsStartException | RuntimeException | Error e) {
            closeAfter(e, storage);
            throw e;
        }
        try {
            running.serve(options, node, owner, status, files.database());
            return running;
        } catch (MountException e) {
            running.close();
            throw new PmxcfsStartException(ServiceProblem.CANNOT_MOUNT, String.valueOf(e.getMessage()), e);
        } catch (RuntimeException | Error e) {
            running.close();
            throw e;
        }
    }

    /** Starts serving callers. */
    private void serve(PmxcfsOptions options, LocalNodeIdentity node, Owner owner, NodeStatus status, Path file)
            throws MountException {
        if (options.rrd() != null) {
            RrdFileWriter started = RrdFileWriter.start(options.rrd(), log);
            samples = started;
            thread.execute(() -> status.keepSamplesBy(started));
        }
        readers = DatabaseFlushOnOpen.start(file, thread, storage.database(), log);
        MountedFiles mounted = configuration == null
                ? new MountedFiles(thread, node.name(), owner, log)
                : new MountedFiles(thread, node.name(), owner, log, configuration::awaitEngine);
        if (options.local()) {
            mounted.allowRemovalOfClusterId();
        }
        serveTools(options.runDirectory().resolve("control.sock"), mounted, file);
        if (options.mount() != null) {
            mount = FuseMount.at(options.mount(), mounted, log);
        }
        serve(options.ipcName(), sockets(options), owner.group());
        // Proxmox VE has no such copy.
        if (StandardPaths.ETC_PVE.equals(options.mount()) && !Files.exists(StandardPaths.PVEPROXY)) {
            sshKeys = SshKeysCopier.start(options.stateDirectory(), thread, log);
        }
    }

    private void serveTools(Path socket, MountedFiles files, Path database) {
        try {
            tools = ControlServer.at(socket, thread, files, database, log);
        } catch (IOException e) {
            log.log(
                    Domain.MAIN,
                    Level.WARNING,
                    "'quorate fs' will not work: cannot listen on " + socket + ": " + e.getMessage());
        }
    }

    /**
     * Starts the status service. As with corosync's services, a name that is already taken is not fatal, because the
     * mount works without it.
     */
    private void serve(String name, @Nullable String sockets, int group) {
        try {
            pve2IpcServer = Pve2IpcServer.start(name, sockets, thread, group, log, failure::set);
        } catch (PosixException e) {
            log.problemBegan(
                    ServiceProblem.STATUS_SERVICE_FAILED, "clients of " + name + " cannot connect: " + e.getMessage());
            log.log(
                    Domain.IPCS,
                    Level.CRIT,
                    "qb_ipcs_create failed: %s (clients of %s cannot connect: %s)"
                            .formatted(
                                    e.errnoText(),
                                    name,
                                    e.errno() == Errno.EADDRINUSE
                                            ? "is another pmxcfs running on this machine?"
                                            : e.getMessage()));
        }
    }

    private static PmxcfsStorage open(Path file, long lag, PmxcfsLogger log) throws PmxcfsStartException {
        try {
            return PmxcfsStorage.open(file, lag, log);
        } catch (DatabaseException e) {
            log.log(Domain.DATABASE, Level.CRIT, String.valueOf(e.getMessage()));
            throw unusable(file, e, log);
        }
    }

    private static Tree load(WalBackedDatabase database, Path file, PmxcfsLogger log) throws PmxcfsStartException {
        try {
            Tree tree = database.loadTree(stamp());
            // The remaining third of the heap is for short-lived objects and for the garbage collector.
            tree.useAtMost(Runtime.getRuntime().maxMemory() / 3 * 2);
            return tree;
        } catch (DatabaseException e) {
            throw unusable(file, e, log);
        }
    }

    private static PmxcfsStartException unusable(Path file, DatabaseException reason, PmxcfsLogger log) {
        log.log(Domain.DATABASE, Level.NOTICE, "to fix: " + reason.fix());
        return new PmxcfsStartException(
                reason.isDamage() ? ServiceProblem.DATABASE_DAMAGED : ServiceProblem.DATABASE_UNUSABLE,
                "memdb_open failed - unable to open database '" + file + "'",
                reason);
    }

    private static void closeAfter(Throwable failure, PmxcfsStorage storage) {
        try {
            storage.close();
        } catch (DatabaseException e) {
            failure.addSuppressed(e);
        }
    }

    private static Stamp stamp() {
        ClockReading clockReading = WallClock.SYSTEM.now();
        return new Stamp(0, clockReading.clock(), clockReading.elapsed());
    }

    /** Most processes never generate a cluster ID, and need not load the generator. */
    private static long random() {
        return new SecureRandom().nextLong();
    }

    /** Gives a standalone node its ID. The file system works without one, and the next start tries again. */
    private static void generateClusterId(Tree tree, PmxcfsLogger log) {
        ClusterId id = ClusterId.random(PmxcfsServices::random);
        if (id.writeTo(tree, stamp())) {
            log.log(Domain.MAIN, Level.NOTICE, "generated cluster ID " + id.text());
        } else {
            log.log(
                    Domain.MAIN,
                    Level.WARNING,
                    "cannot generate a cluster ID: 'cluster-id' is a directory, or there is no space");
        }
    }

    private static void importConfiguration(Tree tree, Path file, PmxcfsLogger log) throws PmxcfsStartException {
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (IOException none) {
            // If the file is missing or unreadable, the node starts in local mode.
            log.log(Domain.MAIN, Level.DEBUG, file + " is not imported: " + none.getMessage());
            return;
        }
        Result result = tree.importCorosyncConf(content, stamp());
        if (!result.isOk()) {
            throw new PmxcfsStartException(
                    ServiceProblem.CANNOT_WRITE, "memdb_write failed - unable to import corosync.conf");
        }
    }

    private static PmxcfsServices run(
            PmxcfsOptions options,
            LocalNodeIdentity node,
            int pid,
            Tree tree,
            boolean isNew,
            NodeStatus status,
            PmxcfsStorage storage,
            Path file,
            HeapShrinker heap,
            PmxcfsLogger log)
            throws PmxcfsStartException {
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        WalBackedDatabase database = storage.database();
        CommitLog commits = openCommitLog(storage, tree, isNew, options.local());
        BackgroundSync backgroundSync = storage.backgroundSync();
        // Loading has left the rows and several maps of them.
        heap.collect();
        LongConsumer upkeep = elapsed -> {
            database.tick(elapsed);
            heap.tick(tree.memory());
        };
        if (!isOfCluster(tree, options.local(), log)) {
            Writing treeWriter = new StoreTickingTreeWriter(
                    new LocalModeTreeWriter(tree, backgroundSync, WallClock.SYSTEM), upkeep, WallClock.SYSTEM);
            return new PmxcfsServices(
                    log,
                    storage,
                    new FileSystemThread(tree, status, treeWriter, WallClock.SYSTEM, failure::set)
                            .afterEachTask(heap::limitGrowth)
                            .start(),
                    null,
                    null,
                    null,
                    failure);
        }
        tree.spoolAbove(SPOOL_ABOVE_BYTES, new SpoolFile(file, heap::limitGrowth, log));
        CorosyncConfSync sync = new CorosyncConfSync(tree, log);
        ReplicatedTreeWriter writing = new ReplicatedTreeWriter(
                tree,
                commits,
                storage.conflictArchive(),
                backgroundSync,
                status,
                node.address(),
                sync,
                ReplicationSettings.DEFAULT,
                WallClock.SYSTEM::now,
                log);
        FileSystemThread thread = new FileSystemThread(
                tree,
                status,
                new StoreTickingTreeWriter(writing, upkeep, WallClock.SYSTEM),
                WallClock.SYSTEM,
                failure::set);
        writing.generateClusterIdBy(PmxcfsServices::random);
        writing.witnessedBy(new QdeviceWitnessLink(
                StandardPaths.QDEVICE_SOCKET,
                thread::takeTurnOrWait,
                () -> WallClock.SYSTEM.now().elapsed(),
                log));
        ConnectOptions connecting = ConnectOptions.DEFAULT
                .withPid(pid)
                .withReconnect(ReconnectPolicy.NEVER)
                .withConnectTimeout(CONNECT_PATIENCE)
                .withCallTimeout(CALL_PATIENCE);
        LibqbEndpoint engine = new LibqbEndpoint(CONNECT_PATIENCE, sockets(options)).trusted();
        CorosyncConnection connection = new CorosyncConnection(
                () -> new ConnectedCluster(engine, connecting),
                writing,
                thread::takeTurnOrWait,
                thread::awaitTasks,
                pid,
                options.majorityWrites(),
                new ClusterIdentityFile(options.stateDirectory().resolve("cluster"), isNew, sync::content, log),
                log);
        sync.corosyncConfChanged(true);
        thread.afterEachTask(heap::limitGrowth).start();
        sync.start(new CorosyncConfGuard(
                options.corosyncConf(), node.name(), connection, new CorosyncConfSync.StatusKeys(thread), log));
        connection.start();
        connection.startWatchdog(thread.activity());
        return new PmxcfsServices(log, storage, thread, writing, connection, sync, failure);
    }

    private static CommitLog openCommitLog(PmxcfsStorage storage, Tree tree, boolean isNew, boolean local)
            throws PmxcfsStartException {
        try {
            CommitLog commits = storage.openCommitLog(tree, isNew);
            if (local && isConfigured(tree)) {
                commits.enterLocalMode(ThreadLocalRandom.current().nextLong(), stamp().localSeconds());
            }
            return commits;
        } catch (StoreException e) {
            throw new PmxcfsStartException(ServiceProblem.DATABASE_UNUSABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isConfigured(Tree tree) {
        Entry entry = tree.find(CorosyncConfSync.COROSYNC_CONF);
        return entry != null && !entry.isDirectory();
    }

    private static @Nullable String sockets(PmxcfsOptions options) {
        return options.clientSockets() == null ? null : options.clientSockets().toString();
    }

    private static boolean isOfCluster(Tree tree, boolean local, PmxcfsLogger log) {
        boolean configured = isConfigured(tree);
        if (configured && local) {
            log.log(
                    EventData.of(EventCode.LOCAL_MODE),
                    Domain.MAIN,
                    Level.NOTICE,
                    "forcing local mode (although corosync.conf exists)");
        } else if (!configured) {
            log.log(Domain.MAIN, Level.DEBUG, "using local mode (corosync.conf does not exist)");
        }
        return configured && !local;
    }

    /** The health of the file system. */
    enum State {
        RUNNING,
        /** Another process has unmounted it. */
        UNMOUNTED,
        /** It has failed because of an internal error. */
        BROKEN
    }

    /** Returns an executor for the thread that owns the tree. */
    Executor owner() {
        return thread::execute;
    }

    /** Returns the current state, and logs the reason if it is not RUNNING. */
    State state() {
        Throwable broken = failure.get();
        if (broken != null) {
            log.log(
                    EventData.of(EventCode.FAILED),
                    Domain.MAIN,
                    Level.CRIT,
                    "internal error, please report it: " + broken);
            log.problems().publishBeforeExit(ServiceProblem.INTERNAL_ERROR, "internal error: " + broken);
            return State.BROKEN;
        }
        FuseMount present = mount;
        if (present != null && !present.isMounted()) {
            log.log(EventData.of(EventCode.FAILED), Domain.MAIN, Level.NOTICE, present.directory() + " was unmounted");
            return State.UNMOUNTED;
        }
        return State.RUNNING;
    }

    /** Shuts everything down cleanly. All acknowledged changes are in the database afterwards. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (sshKeys != null) {
            sshKeys.close();
        }
        thread.refuseCallers();
        if (tools != null) {
            tools.close();
        }
        if (pve2IpcServer != null) {
            pve2IpcServer.close();
        }
        if (mount != null) {
            mount.close();
        }
        if (configuration != null) {
            configuration.close();
        }
        if (replication != null) {
            leaveCleanly(replication);
        }
        if (connection != null) {
            connection.close();
        }
        if (readers != null) {
            readers.close();
        }
        thread.close();
        if (samples != null) {
            samples.close();
        }
        try {
            storage.close();
            hasClosedDatabase = true;
        } catch (DatabaseException e) {
            log.log(Domain.DATABASE, Level.CRIT, "%s (%s)".formatted(e.getMessage(), e.fix()));
            log.problems().publishBeforeExit(ServiceProblem.CANNOT_WRITE, String.valueOf(e.getMessage()));
        }
    }

    /** Records the departure and tells the other members. After an internal error they must take it for a kill. */
    private void leaveCleanly(ReplicatedTreeWriter member) {
        // The commit log is about to be synced, and should not get ahead of the tree. A failure is reported by close.
        boolean _ = storage.database().sync();
        CountDownLatch hasLeft = new CountDownLatch(1);
        try {
            thread.execute(() -> {
                member.stop();
                hasLeft.countDown();
            });
            while (failure.get() == null && hasLeft.getCount() > 0) {
                boolean _ = hasLeft.await(1, TimeUnit.SECONDS);
            }
        } catch (ServiceStoppedException e) {
            log.log(Domain.MAIN, Level.WARNING, "cannot leave the group cleanly: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether {@link #close} has left a database that is complete without the write-ahead log. */
    boolean hasClosedDatabase() {
        return hasClosedDatabase;
    }
}
