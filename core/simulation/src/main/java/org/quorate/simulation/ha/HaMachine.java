package org.quorate.simulation.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.VotequorumFlag;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.config.Member;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.store.PveStore;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.SimulatedFileSystem;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;

/**
 * A machine with the HA stack: its power, its watchdog device, and the processes that systemd starts and stops on it.
 * An action that does not apply, such as pausing a daemon of a machine that is off, does nothing.
 */
public final class HaMachine {
    /** The two daemons in the process {@code quorate ha}. */
    public enum Daemon {
        CRM,
        LRM
    }

    private static final int SHORTEST_REBOOT_MILLIS = 15_000;
    private static final int LONGEST_REBOOT_MILLIS = 120_000;
    private static final int SHORTEST_JVM_START_MILLIS = 1_500;
    private static final int LONGEST_JVM_START_MILLIS = 6_000;

    /** The time between the end of the managers and the end of power, in which the cluster daemon leaves the ring. */
    private static final long LAST_SECONDS_NANOS = 2 * HaSimulation.SECOND;

    /** The time after which systemd starts a manager that the guard has killed. */
    private static final long RESTART_NANOS = HaSimulation.SECOND;

    private final HaSimulation all;
    private final SimulatedFileSystem files;
    private final SimulatedNode node;
    private final RandomSource random;

    /** Draws only how long the managers take to start, so that the policy has no influence on that. */
    private final RandomSource startTimes;

    private final long rebootNanos;
    private final List<String> names = new ArrayList<>();
    private final HeartbeatNetwork heartbeats;
    private final Suspension suspension;
    private final int votes;
    private final int links;
    private final SimulatedWatchdogDevice device;
    private final List<Runnable> blockedOnMount = new ArrayList<>();
    private final GuardMemory guardMemory = new GuardMemory();
    private final DelayedLocks delayedLocks = new DelayedLocks();
    private final Map<HaMachine, Integer> observers = new HashMap<>();
    private @Nullable SimulatedGuardProcess guardProcess;
    private @Nullable SimulatedHaProcess managers;

    /** Counts the changes of power, so that what was planned before one is dropped. */
    private int boots;

    private OptionalInt shutdownTimeout = OptionalInt.empty();
    private int pids;
    private int holds;
    private int fencings;
    private long bootNanos;
    private long lrmEndedNanos;
    private long slowContainmentNanos;
    private boolean hasPower;
    private boolean isGuardInstalled;
    private boolean hasGuard;
    private boolean isLeased;
    private boolean haveManagersMissedGuard;
    private boolean isFenceDeviceBroken;
    private boolean areManagersToStayDown;
    private boolean isMountHanging;
    private boolean isGuarded;
    private boolean areManagersStarting;
    private boolean isGoingDown;
    private boolean isToComeBack;

    private boolean hasHandedOver;
    private boolean wasDisarmedAtShutdown;

    HaMachine(HaSimulation all, SimulatedFileSystem files, RandomSource random) {
        this.all = all;
        this.files = files;
        this.random = random;
        node = files.node();
        Member member = node.configuration().members().stream()
                .filter(each -> each.nodeId() == node.nodeId())
                .findFirst()
                .orElseThrow();
        names.add(Objects.requireNonNullElse(member.name(), "node" + node.nodeId()));
        startTimes = RandomSource.seeded(random.nextLong());
        rebootNanos = between(SHORTEST_REBOOT_MILLIS, LONGEST_REBOOT_MILLIS);
        heartbeats = new HeartbeatNetwork(all, this, random);
        votes = node.configuredVotes();
        links = Math.max(1, node.configuration().knet().links().size());
        device = new SimulatedWatchdogDevice(all.cluster(), this::reset);
        device.beSlowBy(random.nextInt(10));
        suspension = new Suspension(all, this, device);
        LeaseSetup leases = all.setup().leases();
        if (leases != null) {
            isGuardInstalled = !leases.unguarded().contains(nodeId());
        }
    }

    // ---- power

    /** Powers the machine on, or starts its cluster daemon if it has power. */
    public void start() {
        if (holds > 0) {
            isToComeBack = true;
            return;
        }
        if (!hasPower) {
            hasPower = true;
            hasGuard = isGuardInstalled;
            observers.clear();
            suspension.onBoot();
            hasHandedOver = false;
            boots++;
            bootNanos = node.clockNanos();
            startManagers();
        }
        isToComeBack = isGoingDown;
        if (!node.isRunning() && !isGoingDown && all.configurations().catchUp(this)) {
            node.start();
        }
    }

    /** Pulls the plug. A machine that was rebooting stays off. */
    public void powerOff() {
        boots++;
        isToComeBack = false;
        if (!hasPower) {
            return;
        }
        // Otherwise the end of the managers would continue the shutdown, and cancel the boot after a reset.
        isGoingDown = false;
        shutdownTimeout = OptionalInt.empty();
        killGuardProcess();
        guardProcess = null;
        killManagers();
        device.disarm();
        hasPower = false;
        all.services().forEach(service -> service.endOn(this, "has lost its machine"));
        setLeased(false);
        setGuarded(false);
        all.files().powerLost(nodeId());
        setMountHanging(false);
        node.crash();
        suspension.end();
    }

    /** Cuts the power as the machine's fence device does. */
    void switchOffByDevice(HaMachine master) {
        all.note(nodeId(), "is switched off by its fence device");
        fencings += hasPower ? 1 : 0;
        powerOff();
        confirmOff(List.of(master));
    }

    boolean isFenceDeviceBroken() {
        return isFenceDeviceBroken;
    }

    public void setFenceDeviceBroken(boolean isBroken) {
        isFenceDeviceBroken = isBroken;
    }

    private void reset() {
        fencings++;
        all.onReset(this);
        reboot();
    }

    private void reboot() {
        powerOff();
        later(rebootNanos, this::start);
    }

    /** Returns a random time in ns. */
    long between(int leastMillis, int mostMillis) {
        return (leastMillis + random.nextInt(mostMillis - leastMillis)) * HaSimulation.MILLI;
    }

    /** Shuts the machine down cleanly, which takes as long as its managers need. */
    public void shutDown(boolean isReboot) {
        if (!hasPower || isGoingDown) {
            return;
        }
        isGoingDown = true;
        all.onShutdown();
        isToComeBack = isReboot;
        wasDisarmedAtShutdown = all.operator().hasDisarmed();
        if (managers == null) {
            finishShutdown();
        } else {
            managers.requestExit(isReboot ? ExitReason.REBOOT : ExitReason.SHUTDOWN);
        }
    }

    /** Does what {@code quorate-shutdown@.service} does: it ends the managers, waits for the other machines and its turn, and powers off. */
    public void joinShutdown(int timeoutSeconds) {
        if (hasPower && !isGoingDown && shutdownTimeout.isEmpty()) {
            shutdownTimeout = OptionalInt.of(timeoutSeconds);
            all.onShutdown();
            later(0, this::releaseManagers);
            later(0, () -> awaitPeers(2 * timeoutSeconds));
        }
    }

    private void awaitPeers(int polls) {
        boolean isReady = managers == null
                && (!hasQuorum()
                        || all.contact(this).writers().stream()
                                .allMatch(peer -> peer.nodeId() >= nodeId()
                                        && peer.shutdownTimeout.isPresent()
                                        && peer.managers == null));
        if (isReady || polls == 0) {
            shutDown(false);
        } else {
            later(HaSimulation.SECOND / 2, () -> awaitPeers(polls - 1));
        }
    }

    OptionalInt shutdownTimeout() {
        return shutdownTimeout;
    }

    GuardMemory guardMemory() {
        return guardMemory;
    }

    private void finishShutdown() {
        if (shutdownTimeout.isPresent()) {
            // As in the units, pmxcfs outlasts corosync. Otherwise the next boot would wait for newer files.
            later(LAST_SECONDS_NANOS * 9 / 10, files::stop);
        } else {
            files.stop();
        }
        node.shutDown();
        SimulatedGuardProcess running = guardProcess();
        if (running == null) {
            endPowerSoon();
        } else {
            // systemd waits for a watchdog-mux that hangs, and the watchdog fires long before it gives up.
            running.whenResumed(this::endPowerSoon);
        }
    }

    private void endPowerSoon() {
        later(LAST_SECONDS_NANOS, () -> {
            if (shutdownTimeout.isPresent() && guardProcess != null) {
                guardProcess.keepMemory();
            }
            if (isToComeBack) {
                reboot();
            } else {
                powerOff();
            }
        });
    }

    /** Keeps a machine that is off from being started, while an operator confirms that it is off. */
    void holdOff() {
        holds++;
    }

    /** Records that the machine is known to be off, until it or all of these observers have booted again. */
    void confirmOff(List<HaMachine> present) {
        present.forEach(observer -> observers.put(observer, observer.boots));
    }

    void releaseHold() {
        holds--;
        if (isToComeBack) {
            start();
        }
    }

    void later(long nanos, Runnable action) {
        int boot = boots;
        all.schedule(
                nanos,
                () -> suspension.whenAwake(() -> {
                    if (boot == boots) {
                        action.run();
                    }
                }));
    }

    public Suspension suspension() {
        return suspension;
    }

    // ---- processes

    SimulatedThread startThread(Runnable body) {
        return all.threads().start(body, suspension::whenAwake);
    }

    /** Ends the file system and the services. The cluster daemon and the guard run on, because they are locked in memory. */
    public void failSystemDisk() {
        files.kill();
        all.services().forEach(service -> service.endOn(this, "has lost its disk"));
    }

    /** Starts the process of the CRM and the LRM, and the watchdog-mux that it wants. */
    public void startManagers() {
        areManagersToStayDown = shutdownTimeout.isPresent();
        if (!hasPower || isGoingDown || areManagersToStayDown || managers != null || areManagersStarting) {
            return;
        }
        startGuardProcess();
        areManagersStarting = true;
        int millis =
                SHORTEST_JVM_START_MILLIS + startTimes.nextInt(LONGEST_JVM_START_MILLIS - SHORTEST_JVM_START_MILLIS);
        later(millis * HaSimulation.MILLI, () -> {
            if (areManagersStarting && !isGoingDown) {
                haveManagersMissedGuard = guardProcess == null || !guardProcess.isWorking();
                managers = new SimulatedHaProcess(all, this, ++pids);
            }
            areManagersStarting = false;
        });
    }

    /** Restarts the CRM and the LRM cleanly, as an upgrade does. */
    public void restartManagers() {
        if (managers != null) {
            managers.requestExit(hasGuard ? ExitReason.DETACH : ExitReason.RESTART);
        }
    }

    /** Ends the CRM and the LRM cleanly, and leaves them stopped. */
    public void stopManagers() {
        if (managers == null) {
            areManagersStarting = false;
        }
        areManagersToStayDown = true;
        restartManagers();
    }

    /** Does the same, but also ends the lease, as {@code systemctl stop} does. */
    public void releaseManagers() {
        if (managers != null) {
            managers.requestExit(ExitReason.RESTART);
        }
        stopManagers();
    }

    /** Restarts the managers and the guard cleanly, without a handover. */
    public void restartWithGuard() {
        if (managers != null) {
            managers.requestExit(ExitReason.RESTART);
        }
    }

    public void upgradeGuard() {
        if (guardProcess != null) {
            guardProcess.upgrade();
        }
    }

    /** Decides whether the machine has a guard from its next boot on. */
    public void setGuardInstalled(boolean isInstalled) {
        isGuardInstalled = isInstalled;
    }

    /** Makes each containment take this long. With 0, it takes up to a second. */
    public void slowContainment(long nanos) {
        slowContainmentNanos = nanos;
    }

    long containmentNanos() {
        return slowContainmentNanos > 0 ? slowContainmentNanos : between(20, 1_000);
    }

    /** Returns how long a containment can take. Only a reset ends it if a service asks for one. */
    long longestContainmentNanos() {
        if (all.services().stream().anyMatch(each -> each.onIsolation() == OnIsolation.RESET && each.existsOn(this))) {
            return Long.MAX_VALUE;
        }
        return slowContainmentNanos > 0 ? slowContainmentNanos : HaSimulation.SECOND;
    }

    void killManagersForContainment() {
        if (managers != null) {
            killManagers();
            areManagersStarting = !areManagersToStayDown;
            later(RESTART_NANOS, () -> {
                if (areManagersStarting) {
                    areManagersStarting = false;
                    startManagers();
                }
            });
        }
    }

    /** Kills the process of the CRM and the LRM, as SIGKILL does. */
    public void killManagers() {
        areManagersStarting = false;
        SimulatedHaProcess killed = managers;
        managers = null;
        if (killed != null) {
            if (guardProcess != null && guardProcess.hasClients()) {
                all.harm().onLockLost(this);
            }
            killed.kill();
            if (isGoingDown) {
                finishShutdown();
            }
        }
    }

    void lrmEnded() {
        lrmEndedNanos = all.nowNanos();
        hasHandedOver = managers != null
                && managers.exitReason() == ExitReason.SHUTDOWN
                && all.setup().shutdown() != HaSetup.Shutdown.FREEZE
                && all.isWhole(this)
                && !leavesServicesWhileDisarmed();
    }

    /** An LRM that is disarmed leaves its services running, so the other nodes cannot know when they end. */
    private boolean leavesServicesWhileDisarmed() {
        return (wasDisarmedAtShutdown || all.operator().hasDisarmed())
                && all.services().stream()
                        .anyMatch(each -> each.host() == this && all.operator().hasAdded(each));
    }

    void managersEnded(SimulatedHaProcess process) {
        if (process == managers) {
            killManagers();
            SimulatedGuardProcess running = guardProcess();
            if (hasGuard && running != null && process.exitReason() == ExitReason.RESTART && !areManagersToStayDown) {
                running.retire(this::startManagers);
            } else if (!areManagersToStayDown) {
                startManagers();
            }
        }
    }

    public void pause(Daemon daemon) {
        if (managers != null) {
            managers.pause(daemon);
        }
    }

    /** Pauses a daemon just before its {@code count}th call of this kind from now on. */
    public void pauseBefore(Daemon daemon, CallKind kind, int count) {
        if (managers != null) {
            managers.pauseBefore(daemon, kind, count);
        }
    }

    public void resume(Daemon daemon) {
        if (managers != null) {
            managers.resume(daemon);
        }
    }

    /** Starts watchdog-mux, unless its predecessor died with clients. */
    public void startGuardProcess() {
        if (hasPower && (guardProcess == null || (guardProcess.isOver() && !guardProcess.hasLeftMarker()))) {
            guardProcess = new SimulatedGuardProcess(all, this, device);
        }
    }

    public void killGuardProcess() {
        if (guardProcess != null) {
            guardProcess.kill();
        }
    }

    public void setGuardProcessPaused(boolean isPaused) {
        if (guardProcess != null && isPaused) {
            guardProcess.pause();
        } else if (guardProcess != null) {
            guardProcess.resume();
        }
    }

    /** Makes all calls on this machine's mount block, while its file system goes on replicating. */
    public void setMountHanging(boolean hangs) {
        isMountHanging = hangs && hasPower;
        if (!isMountHanging) {
            blockedOnMount.forEach(Runnable::run);
            blockedOnMount.clear();
        }
    }

    void afterMountHang(Runnable action) {
        blockedOnMount.add(action);
    }

    /** Makes the watchdog device fire this much too late. */
    public void delayWatchdog(long nanos) {
        device.beLateBy(nanos);
    }

    /** Steps the wall clock forward, or back if the number is negative. */
    public void stepWallClock(int seconds) {
        files.stepWallClock(seconds);
        all.onClockStep(seconds);
        if (seconds < 0 && all.setup().wallClockLocks()) {
            delayedLocks.onClockSetBack(all.nowNanos(), -seconds * HaSimulation.SECOND, locks());
        }
    }

    void repair() {
        suspension.end();
        heartbeats.setBlocked(SimulatedCluster.PathSelection.ALL, false);
        start();
        delayWatchdog(0);
        slowContainment(0);
        setFenceDeviceBroken(false);
        setMountHanging(false);
        setGuardProcessPaused(false);
        startGuardProcess();
        startManagers();
        resume(Daemon.CRM);
        resume(Daemon.LRM);
    }

    /** Records that the LRM has opened its watchdog, or has closed it cleanly. */
    void setGuarded(boolean guarded) {
        isGuarded = guarded;
        if (!isLeased) {
            forgetInspections();
        }
    }

    /** Records whether the guard answers for the services. */
    void setLeased(boolean leased) {
        if (leased != isLeased && !isGuarded) {
            forgetInspections();
        }
        isLeased = leased;
    }

    private void forgetInspections() {
        all.services().stream().filter(service -> service.lastHost() == this).forEach(ModelService::forgetInspection);
    }

    // ---- what its processes see

    public int nodeId() {
        return node.nodeId();
    }

    String name() {
        return names.getLast();
    }

    boolean hasHadName(String name) {
        return names.contains(name);
    }

    void rename(String name) {
        names.add(name);
    }

    HeartbeatNetwork heartbeats() {
        return heartbeats;
    }

    int votes() {
        return votes;
    }

    int links() {
        return links;
    }

    SimulatedNode node() {
        return node;
    }

    SimulatedFileSystem files() {
        return files;
    }

    RandomSource random() {
        return random;
    }

    int boots() {
        return boots;
    }

    String bootId() {
        return names.getFirst() + "-" + boots;
    }

    boolean hasGuard() {
        return hasGuard;
    }

    /** Returns the time of the run in which the machine's clock advances by this much. */
    long nanosOf(long millis) {
        return Math.ceilDiv(millis * HaSimulation.MILLI * 1_000_000, 1_000_000L + node.driftPpm());
    }

    long monotonicMillis() {
        return (node.clockNanos() - bootNanos - suspension.sleptNanos()) / HaSimulation.MILLI;
    }

    long guardMillis() {
        return (node.clockNanos() - bootNanos - suspension.uncountedNanos()) / HaSimulation.MILLI;
    }

    /** Returns watchdog-mux, or null if none is listening. */
    @Nullable
    SimulatedGuardProcess guardProcess() {
        return guardProcess == null || guardProcess.isOver() ? null : guardProcess;
    }

    boolean isMountHanging() {
        return isMountHanging;
    }

    // ---- the truth, for the invariants and the operator

    boolean hasPower() {
        return hasPower;
    }

    /** Returns whether the LRM has left its watchdog open or its services with the guard, and has not been asked to undo that. */
    boolean isGuarded() {
        ExitReason reason = managers == null ? null : managers.exitReason();
        return (isGuarded || isLeased) && (reason == null || (reason == ExitReason.DETACH && !isGuarded));
    }

    boolean isListed() {
        return all.configurations().newest().lists(nodeId());
    }

    /** Returns how often a watchdog or a fence device has ended the running machine. */
    int fencings() {
        return fencings;
    }

    /** Returns whether the machine's own copy of manager_status names it as the master. */
    boolean isMaster() {
        String status = peek(PveStore.MANAGER_STATUS);
        return status != null && name().equals(ManagerStatusJson.parse(status).masterNode);
    }

    boolean hasManagers() {
        return managers != null;
    }

    /** Returns whether the managers have found no guard since their start, and so announce none. */
    boolean hasManagersWithoutGuard() {
        return haveManagersMissedGuard
                && (guardProcess == null || guardProcess.roster().isEmpty());
    }

    boolean areManagersRunning() {
        return managers != null && !managers.isAnyPaused();
    }

    /** Returns whether the operator has stopped the managers on purpose. */
    boolean isDetached() {
        return hasPower && areManagersToStayDown;
    }

    boolean holdsLease() {
        return guardProcess != null && guardProcess.isWorking() && guardProcess.holdsLease();
    }

    boolean isConfirmedOff() {
        return !hasPower
                && observers.entrySet().stream()
                        .anyMatch(each -> each.getKey().boots == each.getValue()
                                && !each.getKey().isSilent());
    }

    /** Returns whether the machine is off, and either that was confirmed or it has shut down in a working cluster. */
    boolean isKnownToBeOff() {
        return !hasPower && (isConfirmedOff() || hasHandedOver);
    }

    long lrmEndedNanos() {
        return lrmEndedNanos;
    }

    /** Returns whether no fault is in effect on the machine itself. */
    boolean isHealthy() {
        boolean awaitsPeer = managers != null && managers.exitReason() == ExitReason.RESTART && needsDeviceVote();
        return !isGoingDown && shutdownTimeout.isEmpty() && !awaitsPeer && hasNoFault();
    }

    private boolean needsDeviceVote() {
        CorosyncConf conf = all.configurations().newest();
        return conf.hasDevice() && 2L * WorkingGroup.votes(all.contact(this).writers()) <= conf.votes();
    }

    boolean hasNoFault() {
        return canWork()
                && (managers == null ? areManagersStarting : !managers.isAnyPaused())
                && guardProcess != null
                && guardProcess.isWorking();
    }

    /** Returns whether the cluster daemon, the file system and the mount work. */
    boolean canWork() {
        return replicates() && !isMountHanging;
    }

    /** Returns whether the machine does its part for the writes of the others. */
    boolean replicates() {
        SimulatedPmxcfsProcess process = files.process();
        return process != null
                && !isSilent()
                && !node.isStopping()
                && !node.isRejecting()
                && !process.isPaused()
                && !process.tree().hasFailed();
    }

    /** Returns whether the other machines see this one as absent, whatever the network does. */
    boolean isSilent() {
        return !node.isRunning() || node.isPaused() || !node.isAddressed() || files.process() == null;
    }

    /** Returns whether the file system may still take part in writes. */
    boolean hasQuorum() {
        SimulatedPmxcfsProcess process = files.process();
        return process != null && !isSilent() && process.isQuorate();
    }

    /** Returns whether writes wait for an absent node. The invariants of the file system judge whether they may. */
    boolean awaitsNewerFiles() {
        SimulatedPmxcfsProcess process = files.process();
        return process != null && !process.newerFilesOn().isEmpty();
    }

    boolean hasDeviceVote() {
        VotequorumInfo info = node.isRunning() ? node.node().quorumStatus().votes() : null;
        return info != null && info.has(VotequorumFlag.QDEVICE_CAST_VOTE);
    }

    boolean isRingQuorate() {
        return node.isQuorate();
    }

    /** Returns whether the running cluster daemon grants quorum only to more than half of the configured votes. */
    boolean hasOnlyMajorityQuorums() {
        VotequorumInfo info = node.node().quorumStatus().votes();
        int relaxed = VotequorumFlag.mask(
                VotequorumFlag.TWO_NODE, VotequorumFlag.LAST_MAN_STANDING, VotequorumFlag.ALLOW_DOWNSCALE);
        return info != null
                && (info.flags() & relaxed) == 0
                && 2 * info.quorum() > all.configurations().newest().votes();
    }

    /** Returns whether this machine keeps the lock from expiring, because its clock was set back after the last renewal. */
    boolean delays(String lock) {
        return delayedLocks.isDelayed(lock, all.nowNanos(), this::locks);
    }

    /** Returns the time of the last renewal of each lock in this machine's tree, by the lock's name. */
    private Map<String, Integer> locks() {
        SimulatedPmxcfsProcess process = files.process();
        Map<String, Integer> locks = new HashMap<>();
        List<String> known = new ArrayList<>(List.of(Locks.MASTER));
        all.machines().forEach(machine -> known.add(Locks.agent(machine.name())));
        for (String lock : known) {
            Entry entry = process == null ? null : process.tree().find(TreePath.of("priv/lock/" + lock));
            if (entry != null) {
                locks.put(lock, entry.mtime());
            }
        }
        return locks;
    }

    /** Returns the content of a file in this machine's tree, or null if there is none. This never blocks. */
    @Nullable
    String peek(String path) {
        SimulatedPmxcfsProcess process = files.process();
        Entry file = process == null ? null : process.tree().find(TreePath.of(path));
        return file == null ? null : new String(file.content(), UTF_8);
    }
}
