package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.MILLI;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ServiceIds;

/** The truth about a guest or a unit: where it runs, whatever the managers believe. */
public final class ModelService {
    private static final int LONGEST_START_MILLIS = 3_000;
    private static final int LONGEST_STOP_MILLIS = 8_000;
    private static final int LONGEST_COPY_MILLIS = 15_000;

    private final String id;
    private final OnIsolation onIsolation;
    private final boolean isPausable;
    private final Durations durations;
    private final HaSimulation all;
    private final List<Placement> history = new ArrayList<>();

    /** The paused instances, each with the number of times that the service had begun to run when it was paused. */
    private final Map<HaMachine, Integer> paused = new HashMap<>();

    /** The machines that were suspended with an instance when another one started. */
    private final Set<HaMachine> superseded = new HashSet<>();

    /** The machines that were awake with an instance when another one started. Only the reference run continues after that. */
    private final Set<HaMachine> duplicated = new HashSet<>();

    private int interruptions;

    private boolean isMovable = true;
    private int runs;
    private int instances;
    private @Nullable HaMachine host;
    private @Nullable HaMachine lastHost;
    private @Nullable HaMachine lastMigrationSource;
    private @Nullable HaMachine lastArrivalHost;
    private long arrivedNanos;
    private long changedNanos;
    private long handledNanos = Long.MIN_VALUE;
    private long inspectedNanos = Long.MAX_VALUE;

    /**
     * Where a service runs from some time on.
     *
     * @param nodeId 0 if it does not run
     */
    public record Placement(long fromNanos, int nodeId) {}

    /** How long the work on a service takes. It is drawn once, so that it is the same under each policy. */
    record Durations(long startNanos, long stopNanos, long copyNanos) {}

    ModelService(HaSetup.Service declared, HaSimulation all, RandomSource random) {
        durations = new Durations(
                (1 + random.nextInt(LONGEST_START_MILLIS)) * MILLI,
                (1 + random.nextInt(LONGEST_STOP_MILLIS)) * MILLI,
                (1 + random.nextInt(LONGEST_COPY_MILLIS)) * MILLI);
        isPausable = declared.isPausable() && ServiceIds.isHostService(declared.id());
        id = declared.id();
        onIsolation = declared.onIsolation();
        this.all = all;
    }

    public String id() {
        return id;
    }

    /** Returns the node on which the service runs now. */
    public OptionalInt nodeId() {
        return host == null ? OptionalInt.empty() : OptionalInt.of(host.nodeId());
    }

    /** Returns each start and stop, in order of time. */
    public List<Placement> history() {
        return Collections.unmodifiableList(history);
    }

    /** Returns how many processes the service has had. A resumption continues one. */
    public int instances() {
        return instances;
    }

    /** Ends the service's process, as a bug in it would. */
    public void crash() {
        if (host != null) {
            endOn(host, "crashes");
        }
    }

    /** Sets whether the migration of a guest works. A local ISO image or a bind mount makes Proxmox refuse it. */
    public void setMovable(boolean isMovable) {
        this.isMovable = isMovable;
    }

    boolean isMovable() {
        return isMovable;
    }

    OnIsolation onIsolation() {
        return onIsolation;
    }

    boolean isPausable() {
        return isPausable;
    }

    Durations durations() {
        return durations;
    }

    /** Returns how often the service has ceased to run, other than for a live migration. */
    int interruptions() {
        return interruptions;
    }

    /** Returns whether the service runs, and is not being stopped or moved. */
    boolean isAtRest() {
        return host != null
                && (handledNanos < changedNanos
                        || all.nowNanos() > handledNanos + durations.stopNanos() + durations.copyNanos());
    }

    /** Returns whether the machine has a paused instance, and no other has run since. */
    boolean canResumeOn(HaMachine machine) {
        return paused.getOrDefault(machine, -1) == runs;
    }

    void demandContainedOn(HaMachine woken) {
        if (superseded.contains(woken)) {
            all.onDoubleRun(SingleInstance.notContained(this, woken, all.nowNanos()));
        }
    }

    boolean isGuest() {
        return !ServiceIds.isHostService(id);
    }

    /** Returns the id without its type. */
    String name() {
        return id.substring(id.indexOf(':') + 1);
    }

    /** Returns the directory of a guest's configuration, below that of its node. */
    String directory() {
        return isContainer() ? "/lxc" : "/qemu-server";
    }

    boolean isContainer() {
        return id.startsWith("ct:");
    }

    /** Returns the path of a guest's configuration while this machine owns it. */
    String configurationOn(HaMachine machine) {
        return "nodes/" + machine.name() + directory() + "/" + name() + ".conf";
    }

    @Nullable
    HaMachine host() {
        return host;
    }

    /** Returns the machine on which the service runs, or ran last. */
    @Nullable
    HaMachine lastHost() {
        return lastHost;
    }

    @Nullable
    HaMachine lastMigrationSource() {
        return lastMigrationSource;
    }

    /** Returns when the service last started or ended. */
    long changedNanos() {
        return changedNanos;
    }

    /** Returns when an LRM last began to stop or move it, or {@link Long#MIN_VALUE}. */
    long handledNanos() {
        return handledNanos;
    }

    /** Returns since when a guarded LRM has known that the service is its own, or {@link Long#MAX_VALUE}. */
    long inspectedNanos() {
        return inspectedNanos;
    }

    /** Records that the LRM of this machine has asked whether the service runs. */
    void inspectedOn(HaMachine machine) {
        if (machine == host && machine.isGuarded()) {
            inspectedNanos = Math.min(inspectedNanos, all.nowNanos());
        }
    }

    /** Records that what an LRM knew of the service no longer counts. */
    void forgetInspection() {
        inspectedNanos = Long.MAX_VALUE;
    }

    void stopBegins() {
        handledNanos = all.nowNanos();
        forgetInspection();
    }

    void migrationBegins(HaMachine source) {
        lastMigrationSource = source;
        stopBegins();
    }

    /** Returns whether the machine has an instance that runs or is paused. */
    boolean existsOn(HaMachine machine) {
        return host == machine || paused.containsKey(machine) || superseded.contains(machine);
    }

    /** Continues a guest on the target of a live migration. */
    void arriveOn(HaMachine target) {
        startOn(target);
        interruptions--;
        lastArrivalHost = target;
        arrivedNanos = all.nowNanos();
    }

    /** Returns when the guest arrived on this machine by its last live migration, or 0. */
    long arrivedNanos(HaMachine machine) {
        return machine == lastArrivalHost ? arrivedNanos : 0;
    }

    void startOn(HaMachine machine) {
        if (!existsOn(machine)) {
            all.note(machine.nodeId(), "starts " + id);
            instances++;
            runOn(machine);
        }
    }

    void pauseOn(HaMachine machine) {
        if (host == machine) {
            endOn(machine, "is paused");
            paused.put(machine, runs);
        } else if (superseded.remove(machine)) {
            all.note(machine.nodeId(), "pauses its outdated " + id);
            paused.put(machine, -1);
        }
    }

    void resumeOn(HaMachine machine) {
        Integer runsBefore = paused.remove(machine);
        if (runsBefore != null) {
            all.note(machine.nodeId(), "resumes " + id);
            if (runsBefore != runs && host == null && !all.areVotesSetByHand()) {
                all.onDoubleRun(SingleInstance.staleResumption(this, machine, all.nowNanos()));
            }
            runOn(machine);
        }
    }

    private void runOn(HaMachine machine) {
        runs++;
        if (host != null && host.suspension().isUnaware()) {
            superseded.add(host);
            interruptions++;
        } else if (host != null) {
            duplicated.add(host);
            all.onDoubleRun(SingleInstance.violation(this, host, machine, all.nowNanos()));
        }
        duplicated.remove(machine);
        if (lastHost != machine) {
            forgetInspection();
        }
        host = machine;
        lastHost = machine;
        record(machine.nodeId());
    }

    /** Ends the service if it runs or is paused on this machine. {@code how} completes "the service ..." in the timeline. */
    void endOn(HaMachine machine, String how) {
        if (host == machine) {
            all.note(machine.nodeId(), "no longer runs " + id + ": it " + how);
            host = null;
            interruptions++;
            record(0);
        } else if (superseded.remove(machine)) {
            all.note(machine.nodeId(), "no longer runs its outdated " + id + ": it " + how);
        } else if (paused.remove(machine) != null) {
            all.note(machine.nodeId(), "no longer has the paused " + id + ": it " + how);
        } else if (duplicated.remove(machine)) {
            all.note(machine.nodeId(), "no longer runs its duplicate of " + id + ": it " + how);
            interruptions++;
        }
    }

    private void record(int nodeId) {
        changedNanos = all.nowNanos();
        history.add(new Placement(changedNanos, nodeId));
    }
}
