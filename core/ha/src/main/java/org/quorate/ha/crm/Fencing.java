package org.quorate.ha.crm;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;
import org.quorate.ha.fencing.TakeoverJudge;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Fences lost nodes, and hands their services over to recovery (spec 75 §4.2). Only the safe policy asks the judge. */
final class Fencing {
    /** The file system removes an expired lock just after it has refused a try. */
    private static final long LOCK_REMOVAL_MILLIS = 200;

    private final HaEnvironment env;
    private final ManagerStatus status;
    private final TakeoverJudge judge;
    private final SortedMap<String, FenceWait> waiting = new TreeMap<>();

    private final PowerFencing power;

    /** The nodes whose expired lease a round has seen already. */
    private final Set<String> expired = new HashSet<>();

    Fencing(HaEnvironment env, ManagerStatus status, TakeoverJudge judge, PowerFencing power) {
        this.power = power;
        this.env = env;
        this.status = status;
        this.judge = judge;
    }

    SortedMap<String, FenceWait> waiting() {
        return new TreeMap<>(waiting);
    }

    /** Returns whether a node waits for nothing but a lease that has expired since the last round. */
    boolean hasNewProof() {
        return waiting.entrySet().stream()
                .anyMatch(each -> (each.getValue() == FenceWait.LEASE || each.getValue() == FenceWait.POWER_FAILED)
                        && !expired.contains(each.getKey())
                        && judge.hasLeaseExpired(each.getKey()));
    }

    /**
     * Tries each node that is to be fenced once, and returns whether anything has changed.
     *
     * @param asOfMillis when the master began its last renewal of its lock
     */
    boolean pass(Round round, long asOfMillis) {
        boolean changed = false;
        Map<String, Boolean> fenced = new HashMap<>();
        for (Map.Entry<String, ServiceEntry> service : status.services.entrySet()) {
            ServiceEntry entry = service.getValue();
            if (entry.state == ServiceState.FENCE) {
                if (fenced.computeIfAbsent(entry.node, node -> fence(round, node, asOfMillis))) {
                    round.setRunState(entry, RunState.STOPPED);
                    round.change(service.getKey(), entry, ServiceState.RECOVERY);
                }
                changed |= entry.state != ServiceState.FENCE;
            }
        }
        for (String node : List.copyOf(status.nodes.keySet())) {
            if (fenced.containsKey(node)) {
                continue;
            }
            // With two_node, the peer has no service to recover, but is about to switch this node off for those that
            // run here. This node must be first.
            if (power.isFenceRacePeer(node, round.reports.of(node))) {
                changed |= fence(round, node, asOfMillis);
            } else if (status.stateOf(node) == NodeState.FENCE) {
                // The services were removed during the fencing. The node would otherwise stay in that state, and never
                // get one again.
                env.log().notice("node '" + node + "' in fence state but no services to-fence! admin interference?!");
                changed |= fence(round, node, asOfMillis);
            } else {
                power.confirmIfOffInMaintenance(node);
            }
        }
        return changed;
    }

    private boolean fence(Round round, String node, long asOfMillis) {
        if (status.stateOf(node) != NodeState.FENCE) {
            round.nodes.set(node, NodeState.FENCE);
            env.log().notifyFencing(node, false, "Try to fence node '" + node + "'");
            env.event(HaEvent.Kind.FENCE_REQUESTED, "", node, "Node " + node + " is absent, and is being fenced.");
        }
        if (env.policy().demandsProof() && !isProven(round, node, asOfMillis)) {
            return false;
        }
        // Holding the lock keeps a returning LRM, also Proxmox's, from starting the services that are being recovered.
        // A node with a lease does not use its lock. If the master took it, the node could not go back to locks for two
        // minutes.
        boolean isLeased = round.reports.isLeased(node) || (round.leases.isOn() && !isArmed(round, node));
        if (!isLeased && !takeLock(node)) {
            return false;
        }
        String success = isLeased
                ? "fencing: acknowledged - node '" + node + "' runs no service"
                : "fencing: acknowledged - got agent lock for node '" + node + "'";
        env.log().info(success);
        end(round, node);
        env.log().notifyFencing(node, true, success);
        env.event(HaEvent.Kind.FENCED, "", node, "Node " + node + " is fenced, so its services are recovered.");
        return true;
    }

    private static boolean isArmed(Round round, String node) {
        GuardReport guard = round.reports.of(node).guard();
        return guard == null || guard.state() != GuardState.RELEASED;
    }

    private boolean takeLock(String node) {
        if (env.locks().take(Locks.agent(node)) != Locks.Outcome.REFUSED) {
            return true;
        }
        // Proxmox's master waits for its next round, which delays the recovery by 10 s.
        if (!env.policy().demandsProof()) {
            return false;
        }
        env.clock().sleep(LOCK_REMOVAL_MILLIS);
        if (judge.hasAgentLockExpired(node)) {
            env.locks().remove(Locks.agent(node));
        }
        return env.locks().take(Locks.agent(node)) != Locks.Outcome.REFUSED;
    }

    /**
     * Returns whether the node's services are proven not to run, and withdraws the request if the node is back. The lock is not touched
     * without a proof: a later master would take the held lock for a sign that Proxmox's LRM had a watchdog open, and recover guests that
     * still run.
     */
    private boolean isProven(Round round, String node, long asOfMillis) {
        SortedMap<String, ServiceEntry> services = status.servicesOn(node);
        services.values().removeIf(entry -> entry.state != ServiceState.FENCE);
        boolean isLeased = round.reports.isLeased(node);
        // A leased node that returns renews its lease, which then never expires, so its services would wait forever. A
        // node with a lock stays fenced: its LRM may have seen the request and stopped updating its watchdog.
        boolean isBack = services.isEmpty()
                ? round.nodes.isWorking(node)
                : isLeased
                        && (round.nodes.isWorking(node) || round.leases.isRenewing(node))
                        && !round.nodes.isLost(node);
        // An agent that still runs would cut the power of the services just after the node has got them back.
        if (isBack && !power.isBusyWith(node)) {
            withdraw(round, node, services);
            return false;
        }
        Optional<FenceWait> obstacle;
        try {
            if (judge.hasLeaseExpired(node)) {
                expired.add(node);
            }
            obstacle = judge.obstacle(node, services, asOfMillis, power.isOff(node))
                    .map(wait -> power.advance(node, wait));
        } catch (HaException failure) {
            env.log().error("unable to decide whether node '" + node + "' is fenced - " + failure.getMessage());
            return false;
        }
        FenceWait wait = obstacle.orElse(FenceWait.TIMEOUT);
        // No watchdog will reset this node, and it is in the ring again, so nobody can confirm it off. The request
        // would never end.
        if (!isLeased && wait.needsProof() && round.nodes.isWorking(node) && !power.isBusyWith(node)) {
            withdraw(round, node, services);
        } else if (waiting.put(node, wait) != wait && wait.needsProof()) {
            String text = "The services of node " + node + " are not recovered, because " + wait.reason()
                    + ". Bring the node back, or power it off and run 'ha-manager confirm-off " + node + "'.";
            env.log().warn(text);
            env.event(HaEvent.Kind.FENCE_WAITING, "", node, text);
        }
        return obstacle.isEmpty();
    }

    /** Leaves the services with a node that has come back. That is always safe, because no other node has been given them. */
    private void withdraw(Round round, String node, SortedMap<String, ServiceEntry> services) {
        env.log().notice("node '" + node + "' is back before it could be fenced, and keeps its services");
        end(round, node);
        services.forEach((sid, entry) -> {
            // A migration may have ended without the master learning of it. The guest may then run on its target, whose
            // LRM has not answered for it yet.
            String home = Objects.requireNonNullElse(round.resource(sid).home(), node);
            if (!home.equals(node)) {
                entry.runState = RunState.UNKNOWN;
            }
            round.changeOn(sid, entry, round.nextSteadyState(sid), home);
        });
        env.event(
                HaEvent.Kind.FENCE_WITHDRAWN,
                "",
                node,
                "Node " + node + " came back before it could be fenced, and keeps its services.");
    }

    /**
     * Forgets all requests of a status that has turned out to be old. Their nodes may have returned and got services since, so no proof may
     * count from those requests.
     */
    void reset(Round round) {
        List.copyOf(status.nodes.keySet()).stream()
                .filter(node -> status.stateOf(node) == NodeState.FENCE)
                .forEach(node -> end(round, node));
        power.distrustLateCalls();
    }

    /** A node that is present comes online in the next round, in which placement counts it too. */
    private void end(Round round, String node) {
        round.nodes.set(node, NodeState.UNKNOWN);
        judge.requestEnded(node);
        power.requestEnded(node);
        waiting.remove(node);
        expired.remove(node);
    }
}
