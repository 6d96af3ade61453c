package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology.Level;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.QuorumRelaxation;

/**
 * Switches off a node of which nothing else proves in time that it runs no service. Success is recorded like the operator's confirmation.
 * No node is ever switched on.
 */
final class PowerFencing {
    /** With two_node, both sides fence. The node with more services, or else the first name, is spared for this long, so that it wins. */
    private static final long HEAD_START_MILLIS = 10_000;

    /** What the eviction from the ring, the agent and the start of the services take of the failover time. */
    private static final long OVERHEAD_MILLIS = 17_000;

    /** With two_node, the side that lacks the master needs this much more. */
    private static final long DUEL_MILLIS = 3_000;

    private static final long RETRY_MILLIS = 15_000;

    /** A node's guard answers at once after an outage, but its daemons must first join the ring and synchronize. */
    private static final long REJOIN_MILLIS = 2 * HaTimes.ROUND;

    /** No agent runs for this long, so a larger time in manager_status is damage. */
    private static final long LONGEST_AGENT_MILLIS = 1_200_000;

    private static final class Attempt {
        long notBefore;

        @Nullable
        FenceLevelAction call;

        /** The levels that have failed since the last pause. */
        final Set<Level> failed = new HashSet<>();

        boolean hasFailed;
    }

    /** A call that had not been collected when something else, such as an expired lease, ended the fencing of its node. */
    private final class LateCall {
        final FenceLevelAction call;
        final String node;
        final long sinceMillis = env.clock().monotonicMillis();
        final int gaps = authority.gaps();

        /** A node that returns may have been switched on since the answer, which is then only reported. */
        boolean mayConfirm;

        boolean isReported;

        LateCall(FenceLevelAction call) {
            this.call = call;
            node = call.level().node();
            mayConfirm = hasStayedSilent();
        }

        /** The authority also knows of the rounds that have failed before they collected the calls. */
        boolean hasStayedSilent() {
            return authority.gaps() == gaps
                    && authority.isAbsentFor(node, env.clock().monotonicMillis() - sinceMillis)
                    && !env.view().isPresent(node)
                    && !leases.isHeard(node)
                    && !leases.isRenewing(node);
        }
    }

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LeaseMode leases;
    private final ManagerStatus status;
    private final FenceDeviceMonitor devices;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private final List<LateCall> lateCalls = new ArrayList<>();

    /** The agents that this round has decided to run. They begin once manager_status names them. */
    private final Map<String, Level> announced = new HashMap<>();

    /** When the agents of earlier masters end at the latest. Their answers never reach this master. */
    private final Map<String, Long> inheritedUntil = new HashMap<>();

    PowerFencing(
            HaEnvironment env,
            PartitionAuthority authority,
            LeaseMode leases,
            ManagerStatus status,
            FenceDeviceMonitor devices) {
        this.status = status;
        this.devices = devices;
        this.env = env;
        this.authority = authority;
        this.leases = leases;
        long now = env.clock().monotonicMillis();
        status.switchingOff.forEach(
                (node, millis) -> inheritedUntil.put(node, now + Math.clamp(millis, 0, LONGEST_AGENT_MILLIS)));
    }

    /** Drops the decisions of a round that has failed before its write, because their nodes may be back by now. */
    void beginRound() {
        announced.clear();
    }

    /**
     * Returns the nodes that an agent may still switch off, with the most milliseconds that this can take. A slow device acts after its
     * node has been fenced otherwise, and has returned. Any service that the node got meanwhile would lose its power.
     */
    Map<String, Long> runningAgents() {
        long now = env.clock().monotonicMillis();
        inheritedUntil.values().removeIf(until -> until <= now);
        Map<String, Long> running = new HashMap<>(inheritedUntil);
        running.replaceAll((_, until) -> until - now);
        List<Level> levels = new ArrayList<>(announced.values());
        for (Attempt attempt : attempts.values()) {
            if (attempt.call != null && !attempt.call.hasEnded()) {
                levels.add(attempt.call.level());
            }
        }
        // A node that has just lost its power still seems present in the round that collects the answer.
        lateCalls.stream().filter(late -> !late.isReported).forEach(late -> levels.add(late.call.level()));
        for (Level level : levels) {
            level.devices()
                    .forEach(device -> running.merge(level.node(), env.machine().switchOffMillis(device), Math::max));
        }
        return running;
    }

    /**
     * Begins the agents that the status has just named. If they began before the write, a master that is deposed in between would leave
     * an agent of which its successor knows nothing.
     */
    void statusWritten() {
        announced.forEach((node, level) -> {
            // The write may have waited for the very membership in which the node is back.
            env.view().refresh();
            var _ = leases.query();
            if (!env.view().isPresent(node) && !mayBeAlive(node)) {
                requireNonNull(attempts.get(node)).call = FenceLevelAction.begin(env, level, this::switchOff);
            }
        });
    }

    /** Returns whether an agent may still switch the node off, which must not be given its services back meanwhile. */
    boolean isBusyWith(String node) {
        return runningAgents().containsKey(node);
    }

    /** Starts no further agent for this request. One that runs already still switches the node off. */
    void requestEnded(String node) {
        announced.remove(node);
        Attempt attempt = attempts.remove(node);
        if (attempt != null && attempt.call != null) {
            lateCalls.add(new LateCall(attempt.call));
        }
    }

    /** Reports the late answers, and confirms those whose nodes have not returned meanwhile. */
    void collectLateCalls() {
        for (LateCall late : List.copyOf(lateCalls)) {
            // A node that was back for a moment may have been switched on after the agent acted, and may run services
            // again behind a cut.
            late.mayConfirm &= late.hasStayedSilent();
            if (!late.call.hasEnded()) {
                continue;
            }
            boolean isOff = provesOff(late.call, devices.trustedLevels(late.node));
            if (!late.isReported) {
                late.isReported = true;
                report(late.node, late.call, isOff);
            }
            if (!isOff || !late.mayConfirm || confirmLate(late.node, late.call.lrmTimestamp())) {
                lateCalls.remove(late);
            }
        }
    }

    /** Keeps the late calls from confirming anything, because the lrm_status that they have read may be an old one. */
    void distrustLateCalls() {
        lateCalls.forEach(late -> late.mayConfirm = false);
    }

    /** Returns false if the next round must try again. The dead node may hold the lock, and a wait would delay the recovery. */
    private boolean confirmLate(String node, long lrmTimestamp) {
        try {
            return lrmTimestamp != env.store().readLrmTimestamp(node)
                    || authority.isConfirmedOff(node)
                    || env.store().tryLocked(() -> confirm(node, lrmTimestamp));
        } catch (HaException failure) {
            env.log().warn("unable to record that node '" + node + "' is off - " + failure.getMessage());
            return false;
        }
    }

    /** Returns whether the node's tested device has reported that it is off. */
    boolean isOff(String node) {
        return devices.offSince(node).isPresent();
    }

    /**
     * Returns whether the absent peer of a cluster with two_node is about to switch this node off for its services. This node must then
     * be quicker, although it may have nothing to recover.
     */
    boolean isFenceRacePeer(String node, LrmStatus peer) {
        LrmMode mode = peer.effectiveMode();
        // A peer that reboots, upgrades or still answers is not about to fence anybody, and switching it off would only
        // do harm. Nor is there a race if this node has nothing to lose, or if either node lacks a device.
        if (!authority.isAbsentFor(node, leases.options().hasProxmoxTiming() ? HaTimes.FENCE_DELAY : 0)
                || mode == LrmMode.RESTART
                || mode == LrmMode.SHUTDOWN
                || staysOutOfRace(node, peer)
                || leases.isHeard(node)
                || leases.isRenewing(node)
                || status.activeServicesOf(env.node()) == 0
                || devices.trustedLevels(node).isEmpty()
                || devices.topologyOf(env.node()).levels().isEmpty()) {
            return false;
        }
        VoteStatus votes = env.view().votes();
        return votes.relaxation() == QuorumRelaxation.TWO_NODE && !authority.isHeld(votes);
    }

    /**
     * A node that maintenance has emptied has nothing to defend, and could not run the services of its peer. It switches nothing off, so
     * that its peer need not take its reboot for a cut, and switch it off first.
     */
    private boolean staysOutOfRace(String node, LrmStatus lrm) {
        return lrm.mode() == LrmMode.MAINTENANCE && lrm.isByQuorate() && status.activeServicesOf(node) == 0;
    }

    /** Nobody fences such a node, but after a restart its peer starts services only if it knows that the node is off. */
    void confirmIfOffInMaintenance(String node) {
        if (devices.isPeerInMaintenance(node) && !authority.isConfirmedOff(node)) {
            devices.offSince(node).ifPresent(lrmTimestamp -> confirm(node, lrmTimestamp));
        }
    }

    /**
     * Takes the next step for a node that is not proven to run no service.
     *
     * @return what the node waits for now, which is {@code wait} if it cannot be switched off
     * @throws HaException if a file or the votes cannot be read
     */
    FenceWait advance(String node, FenceWait wait) {
        Attempt attempt = attempts.get(node);
        List<Level> levels = devices.trustedLevels(node);
        if (attempt != null && attempt.call != null) {
            if (attempt.call.hasEnded()) {
                collect(node, attempt, attempt.call, levels);
            }
            return attempt.hasFailed ? FenceWait.POWER_FAILED : FenceWait.POWER;
        }
        // A device that has never passed a test may belong to another machine, and its "off" would release services
        // that still run. A node whose guard answers may only be restarting corosync.
        if (levels.isEmpty() || env.view().isPresent(node) || mayBeAlive(node)) {
            // A node that is back waits only for an earlier agent, so the operator has nothing to confirm.
            return env.view().isPresent(node) && isBusyWith(node) ? FenceWait.POWER : wait;
        }
        VoteStatus votes = env.view().votes();
        boolean isDuel =
                votes.relaxation() == QuorumRelaxation.TWO_NODE && env.view().isQuorate();
        // A minority with lowered expected votes must not switch off the nodes of the real majority.
        if (!isDuel && !authority.isHeld(votes)) {
            return wait;
        }
        // The peer has lost its power already. With two_node, only a recorded confirmation lets this node place
        // services.
        if (isDuel && isOff(node)) {
            confirm(node, devices.offSince(node).orElseThrow());
            return FenceWait.POWER;
        }
        // A node that was switched off, and has booted while the cut lasts, must not switch off the survivor, which now
        // runs all services.
        if (isDuel && !authority.hasSeen(node)) {
            return wait;
        }
        // The peer relies on this, and does not defend itself against a node in maintenance.
        if (isDuel && staysOutOfRace(env.node(), env.store().readLrmStatus(env.node()))) {
            return wait;
        }
        if (!isDue(node, wait, isDuel)) {
            return wait.needsProof() ? FenceWait.POWER : wait;
        }
        long now = env.clock().monotonicMillis();
        if (attempt == null) {
            attempt = new Attempt();
            // With two_node, agents that begin at the same moment would switch both nodes off.
            OptionalInt delay = devices.topologyOf(node).delaySeconds();
            attempt.notBefore = now + (delay.isPresent() ? 1000L * delay.getAsInt() : isDuel ? headStartOf(node) : 0);
            attempts.put(node, attempt);
        }
        if (now >= attempt.notBefore) {
            Level level = levels.stream()
                    .filter(Predicate.not(attempt.failed::contains))
                    .findFirst()
                    .orElse(levels.getFirst());
            announced.put(node, level);
        }
        return attempt.hasFailed ? FenceWait.POWER_FAILED : FenceWait.POWER;
    }

    /** By default, no node is switched off before Proxmox's manager would have reset it, or with two_node have run its services twice. */
    private boolean isDue(String node, FenceWait wait, boolean isDuel) {
        if (!leases.options().hasProxmoxTiming()) {
            // A node whose pmxcfs or corosync restarts is absent at once, and only its heartbeats would spare it. If a
            // firewall was blocking those already, it gets the time to come back.
            if (leases.hasWrittenUnheard(node)
                    && !authority.isAbsentFor(
                            node, LeaseTimes.tolerance(leases.options().failoverSeconds()))) {
                return false;
            }
            long spareMillis = leases.options().failoverSeconds() * 1000L - OVERHEAD_MILLIS;
            // Nothing else will prove anything, so waiting gains nothing. With two_node, a short outage of the network
            // would cost a node, so the master first uses up the spare part of the failover time.
            if (wait.needsProof()) {
                return !isDuel
                        || !env.view().members().containsKey(node)
                        || spareMillis <= DUEL_MILLIS
                        || authority.isAbsentFor(node, spareMillis - DUEL_MILLIS);
            }
            // A node with a tested device keeps the long default lease, so only the device can meet the failover time.
            return wait == FenceWait.LEASE && devices.hasWorkingLevel(node) && authority.isAbsentFor(node, spareMillis);
        }
        GuardReport guard = env.store().readLrmStatus(node).guard();
        // A lease or a watchdog that will expire needs no agent, and the node can then return by itself. One that is
        // switched off stays off.
        boolean needsProof = wait.needsProof() || (guard != null && guard.state() == GuardState.LEASED_WITHOUT_RESET);
        boolean wasRemovedEarlier = !env.view().members().containsKey(node) && !authority.hasSeen(node);
        return needsProof
                && (wasRemovedEarlier
                        || authority.isAbsentFor(
                                node, isDuel && !leases.isHeard(node) ? HaTimes.LOCK_LIFETIME : HaTimes.FENCE_DELAY));
    }

    private long headStartOf(String node) {
        int surplus = status.activeServicesOf(node) - status.activeServicesOf(env.node());
        // This node is the one that is to win, so it acts at once. A peer whose guard answers gets this far only if it
        // has given its services up.
        if (surplus < 0 || (surplus == 0 && node.compareTo(env.node()) > 0) || leases.isHeard(node)) {
            return 0;
        }
        // Calm rounds notice an absence later, and without leases the other side must wait for the manager lock first.
        return HEAD_START_MILLIS
                + (leases.options().hasProxmoxTiming() ? 2 * HaTimes.ROUND : 0)
                + (leases.isOn() ? 0 : 2 * HaTimes.ROUND);
    }

    /** A guard that answers spares its node, unless it has given up the services and no manager has come back for a minute. */
    private boolean mayBeAlive(String node) {
        // This node's own guard does not answer, so the master cannot tell whether the other one does.
        if (leases.guard().isEmpty()) {
            return leases.isOn();
        }
        GuardReport guard = env.store().readLrmStatus(node).guard();
        // The node's corosync is dead, its guard has given the services up, and no reset is promised. Sparing it would
        // leave them down for as long as the guard lives.
        boolean hasSurrendered = guard != null
                && guard.state() == GuardState.LEASED_WITHOUT_RESET
                && !leases.isRenewing(node)
                && authority.isAbsentFor(node, HaTimes.FENCE_DELAY)
                && !leases.hasReturnedWithin(node, REJOIN_MILLIS);
        return leases.isHeard(node) && !hasSurrendered;
    }

    private void confirm(String node, long lrmTimestamp) {
        env.store()
                .confirmOff(
                        node,
                        "fence device",
                        lrmTimestamp,
                        env.node(),
                        env.machine().bootId(),
                        env.view().members().keySet().stream()
                                .filter(env.view()::isPresent)
                                .toList());
        env.log().notice("the fence device reports that node '" + node + "' is off");
    }

    private Supplier<Optional<Machine.PowerOutcome>> switchOff(FenceDevice device) {
        env.log().notice("switching node '" + device.node() + "' off with " + device.agent() + nameOf(device));
        return env.machine().switchOff(device);
    }

    private static String nameOf(FenceDevice device) {
        return device.name().isEmpty() ? "" : " (" + device.name() + ")";
    }

    /**
     * A level that the operator has changed meanwhile proves nothing. It may have switched off another machine, or only one of two power
     * supplies, while the node runs on.
     */
    private static boolean provesOff(FenceLevelAction call, List<Level> trusted) {
        return call.isOff() && trusted.contains(call.level());
    }

    private void report(String node, FenceLevelAction call, boolean isOff) {
        if (isOff) {
            env.event(HaEvent.Kind.POWERED_OFF, "", node, "Node " + node + " was switched off by its fence device.");
        }
        for (FenceDevice device : call.level().devices()) {
            String failure = call.outcomeOf(device).failure();
            if (!failure.isEmpty()) {
                String text = "unable to switch node '" + node + "' off" + nameOf(device) + " - " + failure;
                env.log().error(text);
                env.event(HaEvent.Kind.FENCE_DEVICE_FAILED, "", node, text);
            }
        }
    }

    private void collect(String node, Attempt attempt, FenceLevelAction call, List<Level> trusted) {
        boolean isOff = provesOff(call, trusted);
        if (isOff) {
            confirm(node, call.lrmTimestamp());
        } else {
            attempt.failed.add(call.level());
        }
        report(node, call, isOff);
        attempt.call = null;
        // The next level is tried at once, because a BMC may have lost its power with its node. Only after the last one
        // does the master pause.
        if (isOff || attempt.failed.containsAll(trusted)) {
            attempt.hasFailed = !isOff;
            attempt.failed.clear();
            attempt.notBefore = env.clock().monotonicMillis() + RETRY_MILLIS;
        }
    }
}
