package org.quorate.diagnosis.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.diagnosis.fact.FailoverTimeouts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.status.LeaseObstacle;

/** Forecasts whether and when the other nodes would take over from a lost one. */
record TakeoverForecast(HaOverview ha, HaClusterState.Node lost) {
    NodeLoss with(List<Failover> services) {
        List<Obstacle> obstacles = new ArrayList<>();
        quorum().ifPresent(obstacles::add);
        if (!services.isEmpty()) {
            manager().ifPresent(obstacles::add);
            fencing().forEach(text -> obstacles.add(new Obstacle(Obstacle.Kind.FENCING, lost.name(), text)));
        }
        OptionalInt seconds = services.isEmpty() || !obstacles.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of((int) Math.ceilDiv(takeoverMs(), 1000));
        return new NodeLoss(lost.name(), seconds, obstacles, services);
    }

    private RingFacts ring() {
        return ha.cluster().mainRing().orElseThrow();
    }

    private Optional<Obstacle> quorum() {
        RingFacts.Votes votes = ring().votes();
        Long own = votes == null ? null : votes.ofMembers().get(ha.id(lost.name()));
        if (votes == null || own == null) {
            return ofCluster(Obstacle.Kind.UNKNOWN, "the votes of " + lost.name() + " are not known");
        }
        long left = votes.total() - own;
        if (left >= votes.quorum()) {
            return Optional.empty();
        }
        return votes.flags().contains("auto_tie_breaker") && 2 * left == votes.expected()
                ? ofCluster(
                        Obstacle.Kind.UNKNOWN, "half of the votes would be left, so quorum depends on the tie breaker")
                : ofCluster(
                        Obstacle.Kind.QUORUM,
                        "quorum would be lost with " + left + " of the " + votes.quorum()
                                + " votes that it needs, which stops the services of all nodes");
    }

    private Optional<Obstacle> manager() {
        if (ha.state().isDisarmed()) {
            return ofCluster(Obstacle.Kind.MANAGER, "HA is " + ha.state().disarm() + ", so no service is recovered");
        }
        return ha.hasLiveMaster() ? Optional.empty() : ofCluster(Obstacle.Kind.MANAGER, "no HA master is active");
    }

    private static Optional<Obstacle> ofCluster(Obstacle.Kind kind, String text) {
        return Optional.of(new Obstacle(kind, "", text));
    }

    List<String> fencing() {
        List<String> faults = new ArrayList<>();
        String waits = "the services would wait for 'ha-manager confirm-off " + lost.name() + "', because ";
        boolean hasDevice = lost.hasGuard(HaGuardFacts::fenceDevice);
        if (!ha.state().noTakeover().isEmpty() && !(isTwoNode() && hasDevice)) {
            faults.add(waits + ha.state().noTakeover());
        } else if (!lost.armed() && !hasDevice && !ha.state().isDisarmed()) {
            faults.add(waits + "it has neither an armed watchdog nor a fence device");
        } else if (!hasDevice && lost.hasGuard(HaGuardFacts::virtualMachine) && !isSaidNeverToPause()) {
            faults.add(waits + LeaseObstacle.VIRTUAL_MACHINE.reason());
        }
        Optional.ofNullable(ha.source().facts().ha()).map(HaFacts::devices).stream()
                .flatMap(devices -> devices.fenceFaults().stream())
                .filter(fault -> fault.node().equals(lost.name()))
                .forEach(fault -> faults.add(
                        ("the fence device " + fault.name()).strip() + " of " + lost.name() + ' ' + fault.fault()));
        return faults;
    }

    private boolean isSaidNeverToPause() {
        HaLeaseFacts leases = ha.state().leases();
        return leases != null && leases.inVirtualMachines();
    }

    private boolean isTwoNode() {
        HaLeaseFacts leases = ha.state().leases();
        return leases != null && leases.twoNode();
    }

    /** Follows "The failover time" in docs/reference/ha-timing.md. */
    long takeoverMs() {
        long evictionMs = FailoverTimeouts.of(ring().settings()).failoverMs();
        long lockMs = HaTimes.LOCK_LIFETIME + HaTimes.ROUND;
        boolean awaitsManagerLock =
                lost.name().equals(ha.state().master()) && !ha.state().masterNeedsNoWatchdog();
        long noticedMs = evictionMs + (awaitsManagerLock ? lockMs : 0);
        HaLeaseFacts leases = ha.state().leases();
        if (leases == null || !lost.hasGuard(HaGuardFacts::leased)) {
            return Math.max(lockMs, noticedMs + HaTimes.FENCE_DELAY + 2 * HaTimes.ROUND);
        }
        long takeoverMs = 1000 * ha.failoverTime().orElseThrow().seconds();
        if (LeaseTimes.hasProxmoxTiming(leases.failoverSeconds())) {
            takeoverMs = isTwoNode() ? evictionMs + lockMs : takeoverMs;
        } else if (!ring().settings().hasDevice() && !ha.silentPeersOf(lost).isEmpty()) {
            takeoverMs = 1000L * leases.failoverSeconds() + evictionMs + 2 * HaTimes.ROUND;
        }
        return awaitsManagerLock ? Math.max(takeoverMs, noticedMs + HaTimes.IDLE_ROUND) : takeoverMs;
    }
}
