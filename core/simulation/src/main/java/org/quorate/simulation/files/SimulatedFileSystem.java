package org.quorate.simulation.files;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/** The cluster file system of one machine: its database, and its process while one is running. */
public final class SimulatedFileSystem {
    private static final int FIRST_PID = 700;
    private static final int CLOCKS_SINCE = 1_700_000_000;
    private static final int CLOCKS_DIFFER_BY = 5;
    private static final long NANOS = 1_000_000_000L;
    private static final long MILLI = 1_000_000L;
    private static final int BOOT_MILLIS = 1_500;

    private final FileSystemSimulation all;
    private final SimulatedNode node;
    private final SimulatedTreeDatabase store;
    private final RandomSource random;
    private final DiskLatency disk = new DiskLatency(this);
    private final ReplicaHistory history = new ReplicaHistory();
    private int clockAhead;
    private boolean agesLocksByWallClock;
    private @Nullable SimulatedPmxcfsProcess process;

    private boolean neverWaits;
    private boolean isStopping;
    private boolean startsAfterStop;
    private boolean hasCommitLog = true;
    private int bootPids;
    private int boots;

    SimulatedFileSystem(FileSystemSimulation all, SimulatedNode node, TreeStateAncestry lineage, RandomSource random) {
        this.all = all;
        this.node = node;
        this.random = random;
        this.store = new SimulatedTreeDatabase(lineage, disk, new SimulatedTreeDatabase.Listener() {
            @Override
            public void applied(TreeRevision treeRevision) {
                // If there is no process, this is the empty tree of the first start.
                if (process != null) {
                    all.applied(process, treeRevision);
                }
            }

            @Override
            public void replaced(TreeRevision own, TreeRevision taken, boolean hasCopy) {
                all.replaced(Objects.requireNonNull(process), own, taken, hasCopy);
            }
        });
        this.clockAhead = random.nextInt(CLOCKS_DIFFER_BY);
    }

    public SimulatedNode node() {
        return node;
    }

    public SimulatedTreeDatabase store() {
        return store;
    }

    /** Returns the process, or null if none is running. */
    public @Nullable SimulatedPmxcfsProcess process() {
        return process;
    }

    public DiskLatency disk() {
        return disk;
    }

    ReplicaHistory history() {
        return history;
    }

    /** Returns whether a process runs, and neither it nor the disk has a fault. */
    boolean isHealthy() {
        return process != null
                && !process.isPaused()
                && !process.tree().hasFailed()
                && !store.isFailing()
                && disk.mode() == DiskLatency.Mode.SOUND;
    }

    /** Returns whether a witness knows that this machine has all that its peer has written. */
    public boolean isVouchedFor() {
        return all.witness()
                .filter(witness -> witness.vouchesFor(node.nodeId()))
                .isPresent();
    }

    /** Ends all faults of the disk. */
    public void repairDisk() {
        store.setFailing(false);
        disk.setMode(DiskLatency.Mode.SOUND);
    }

    FileSystemSimulation all() {
        return all;
    }

    RandomSource random() {
        return random;
    }

    /** Returns this machine's wall clock, in seconds. */
    public int wallClock() {
        return CLOCKS_SINCE + clockAhead + (int) (all.nowNanos() / NANOS);
    }

    /** Steps this machine's wall clock forward, or back if the number is negative. */
    public void stepWallClock(int seconds) {
        clockAhead += seconds;
    }

    /** Makes the file system measure time with the wall clock, as Proxmox's pmxcfs does (spec 75 §10.1). */
    public void ageLocksByWallClock() {
        agesLocksByWallClock = true;
    }

    long elapsedSeconds() {
        return agesLocksByWallClock ? wallClock() : node.clockNanos() / NANOS;
    }

    /** Powers the machine on. The process starts by itself, before or after the cluster engine. */
    void boot() {
        bootPids = 0;
        int boot = ++boots;
        all.schedule(random.nextInt(BOOT_MILLIS) * MILLI, () -> {
            if (boot == boots && process == null) {
                start();
            }
        });
    }

    /** Ends the process together with the cluster daemon. The page cache survives. */
    void crashed() {
        boots++;
        kill();
    }

    /** Simulates a power failure. */
    void powerLost() {
        crashed();
        disk.powerLost();
        withStoredLog(before -> {
            store.powerLost(random);
            withStoredLog(after -> history.powerLost(all.nowNanos(), store.state(), before, after));
        });
        engineEnded();
    }

    void engineEnded() {
        withStoredLog(history::engineEnded);
    }

    private void withStoredLog(Consumer<CommitLog> reader) {
        try {
            if (!store.isEmpty()) {
                reader.accept(CommitLog.open(store.read(), store.logFile()));
            }
        } catch (DamagedTreeException | StoreException failed) {
            all.doesNotStart(this, String.valueOf(failed.getMessage()));
        }
    }

    /**
     * Starts the process from the contents of the database. Does nothing if a process is running or the machine is
     * powered off.
     */
    public void start() {
        startsAfterStop = isStopping;
        if (process != null || all.isWithoutPower(node)) {
            return;
        }
        int pid = FIRST_PID + node.nodeId() + 1000 * bootPids++;
        try {
            Tree tree = store.open(all.logOf(node.nodeId()), new Stamp(0, wallClock(), elapsedSeconds()));
            SimulatedPmxcfsProcess started = new SimulatedPmxcfsProcess(
                    this, pid, tree, hasCommitLog ? CommitLog.open(tree, store.logFile()) : null);
            process = started;
            if (!hasCommitLog) {
                all.history().hasNoCommitLog(started.id());
            }
            history.setStoppedCleanly(false);
            all.disturbed();
            store.syncOnOwnerThread();
            started.start();
        } catch (DamagedTreeException | StoreException failed) {
            all.doesNotStart(this, String.valueOf(failed.getMessage()));
        }
    }

    /** Kills the process and starts another release, with or without a commit log. */
    public void restart(boolean withCommitLog) {
        kill();
        hasCommitLog = withCommitLog;
        start();
    }

    /** Pauses the process, as SIGSTOP does. Does nothing if none is running. */
    public void pause() {
        SimulatedPmxcfsProcess paused = process;
        if (paused != null) {
            all.disturbed();
            paused.pause();
        }
    }

    /** Resumes the process, as SIGCONT does. Does nothing if none is running. */
    public void resume() {
        SimulatedPmxcfsProcess resumed = process;
        if (resumed != null && resumed.isPaused()) {
            all.disturbed();
            resumed.resume();
        }
    }

    /** Ends the process cleanly, as systemd does. That takes as long as the disk needs. */
    public void stop() {
        // This cancels the start on a machine that is booting.
        boots++;
        resume();
        SimulatedPmxcfsProcess stopped = process;
        startsAfterStop = false;
        if (stopped != null && !isStopping) {
            isStopping = true;
            stopped.stop(() -> {
                history.setStoppedCleanly(!store.isFailing());
                kill();
                if (startsAfterStop) {
                    start();
                }
            });
        }
    }

    /** Runs {@code quorate fs accept-stale}. Does nothing unless a process runs and waits for newer files. */
    public void acceptStaleFiles() {
        if (process != null && !process.isPaused() && process.acceptStaleFiles()) {
            history.add(StaleWriteCause.OVERRIDE);
        }
    }

    /** Does what {@code pvecm qdevice remove --others-are-off} asks of a node that lacks qnetd's vote, and returns whether it agreed. */
    public boolean markQuorumForced() {
        boolean isMarked = process != null && !process.isPaused() && process.markQuorumForced();
        if (isMarked) {
            history.add(StaleWriteCause.OVERRIDE);
        }
        return isMarked;
    }

    /** Ends every wait for newer files within a second from now on. Proxmox's pmxcfs does not wait at all. */
    public void neverWait() {
        neverWaits = true;
    }

    boolean neverWaits() {
        return neverWaits;
    }

    /** Kills the process, as SIGKILL does. Does nothing if none is running. */
    public void kill() {
        SimulatedPmxcfsProcess killed = process;
        if (killed != null) {
            all.ends(node);
            history.processEnded();
            isStopping = false;
            process = null;
            killed.end();
            all.ended(this, killed);
        }
    }
}
