package org.quorate.simulation.ha;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.SILENCE_TIMEOUT_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;
import static org.quorate.simulation.ha.HaSimulation.MILLI;
import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.quorate.config.TotemParameters;

/**
 * The times that docs/reference/ha-timing.md promises for the operator's settings. They are written down again here, so that a
 * mistake in the product's arithmetic does not move the checks with it. After a change, the old and the new setting both count until the
 * whole cluster has been calm for a while.
 */
final class PromisedTimes {
    /** The default failover time, in seconds. */
    static final int PATIENT = 100;

    private static final int LOCKS = 0;

    /** Two rounds: one for the LRMs, and one for the master. */
    private static final long SETTLING_NANOS = 20 * SECOND;

    private final HaSimulation all;
    private final NavigableSet<Integer> possible = new TreeSet<>(List.of(LOCKS, PATIENT));
    private final Streak calm = new Streak(SETTLING_NANOS);
    private int wanted = PATIENT;
    private boolean isCalm;
    private boolean areDevicesTested;

    PromisedTimes(HaSimulation all) {
        this.all = all;
    }

    void onFailoverTime(int seconds) {
        wanted = seconds;
        possible.add(seconds);
        onChange();
    }

    void onChange() {
        isCalm = calm.sample(false, all.nowNanos());
    }

    void sample() {
        List<HaMachine> members = all.members();
        CorosyncConf conf = all.configurations().newest();
        // A virtual machine gets a lease only if a fence device can end it, or if that lease never ends.
        boolean hasLeases =
                conf.allowsLeases() && (!all.mayPauseMachines() || all.hasFenceDevices() || conf.isTwoNode());
        boolean isWhole = all.group().members().size() == members.size()
                && !all.operator().hasDisarmed();
        boolean doDevicesWork = all.hasFenceDevices();
        for (HaMachine machine : members) {
            hasLeases &= machine.hasGuard() && !machine.hasManagersWithoutGuard();
            isWhole &= all.contact(machine).isComplete();
            doDevicesWork &= !machine.isFenceDeviceBroken();
        }
        isCalm = calm.sample(isWhole, all.nowNanos());
        if (isCalm) {
            possible.clear();
        }
        areDevicesTested = doDevicesWork && (areDevicesTested || isCalm);
        possible.add(hasLeases ? wanted : LOCKS);
    }

    /** Records that a node is joining, which puts the cluster on locks until its guard is known. */
    void onJoin() {
        possible.add(LOCKS);
        onChange();
    }

    /** Returns whether nothing has been wrong for a while, so that the settings are in force on all nodes. */
    boolean isCalm() {
        return isCalm;
    }

    boolean mayUseLocks() {
        return possible.contains(LOCKS);
    }

    private int shortest() {
        return Objects.requireNonNullElse(possible.higher(LOCKS), PATIENT);
    }

    private long deviceNanos() {
        CorosyncConf conf = all.configurations().newest();
        return conf.hasDevice() ? conf.roster().stallMillis() * MILLI : 0;
    }

    /** Returns for how long a node can be unable to renew its lease without a containment. */
    long toleranceNanos() {
        return shortest() == PATIENT || areDevicesTested
                ? 55 * SECOND
                : shortest() * 300 * MILLI - SECOND + deviceNanos();
    }

    /** Returns for how long the guard can stall without a reset, which is the watchdog's timeout less the time between two feeds. */
    long stallNanos() {
        return shortest() == PATIENT ? 9 * SECOND : shortest() * 3 / 20 * SECOND - 600 * MILLI;
    }

    /** Returns for how long a node can be out of the master's reach without being powered off. */
    long graceNanos() {
        if (shortest() != PATIENT) {
            return shortest() * 300 * MILLI;
        }
        return (all.configurations().newest().isTwoNode() ? 115 : 55) * SECOND;
    }

    /** Returns the time from the loss of one node of a calm cluster until its services run elsewhere. */
    long failoverNanos(TotemParameters totem) {
        int seconds = all.hasFenceDevices() && !areDevicesTested ? PATIENT : possible.last();
        CorosyncConf conf = all.configurations().newest();
        long evictionNanos = totem.get(TOKEN_MS) * MILLI + totem.get(CONSENSUS_MS) * MILLI;
        long silenceNanos = totem.get(SILENCE_TIMEOUT_MS) * MILLI;
        if (silenceNanos > 0 && conf.nodeIds().size() > 2 && !conf.hasDevice()) {
            evictionNanos = Math.min(evictionNanos, silenceNanos * 107 / 100 + 800 * MILLI);
        }
        // No failover begins before the ring has evicted the node. The manual allows half a second more for the rest.
        long restNanos = Math.min(totem.get(TOKEN_MS) * MILLI / 5, 3 * SECOND)
                + (2_500 + 40L * all.members().size()) * MILLI;
        return Math.max(seconds * SECOND + (seconds == PATIENT ? 0 : deviceNanos()), evictionNanos + restNanos);
    }
}
